package dev.attune.simulator.outcome;

import dev.attune.simulator.outcome.InstanceEvent.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** An index of what the instances did. */
final class InstanceEvidence {
    /** How long an instance may need after a freeze to find its connection closed, and to open another. */
    static final long RECONNECTION_MILLIS = 15_000;

    private final Map<String, List<InstanceEvent>> byValue = new HashMap<>();
    private final Map<String, List<InstanceEvent>> lifecycles = new TreeMap<>();

    InstanceEvidence(List<InstanceEvent> events) {
        for (InstanceEvent each : events) {
            if (each.value().isEmpty())
                lifecycles
                        .computeIfAbsent(each.instance(), none -> new ArrayList<>())
                        .add(each);
            else
                byValue.computeIfAbsent(each.value(), none -> new ArrayList<>()).add(each);
        }
    }

    List<String> listInstances(String application) {
        return lifecycles.keySet().stream()
                .filter(each -> InstanceEvent.applicationOf(each).equals(application))
                .toList();
    }

    /** Returns the instances that had done one of these things with one of the values by a time. */
    Set<String> find(Collection<String> values, long untilMillis, Kind... kinds) {
        List<Kind> wanted = List.of(kinds);
        Set<String> found = new TreeSet<>();
        for (String value : values)
            for (InstanceEvent each : byValue.getOrDefault(value, List.of()))
                if (each.millis() <= untilMillis && wanted.contains(each.kind())) found.add(each.instance());
        return found;
    }

    /** Returns whether an instance was running during a whole period, and had no freeze to recover from. */
    boolean isSteady(String instance, long fromMillis, long untilMillis) {
        boolean steady = false;
        for (InstanceEvent each : lifecycles.getOrDefault(instance, List.of())) {
            if (each.kind() == Kind.RECONNECTING || each.kind() == Kind.ABSENT) continue;
            if (each.millis() > untilMillis) break;
            if (each.millis() >= fromMillis) return false;
            steady = each.kind() == Kind.STARTED
                    || (each.kind() == Kind.THAWED && each.millis() + RECONNECTION_MILLIS < fromMillis);
        }
        return steady;
    }

    boolean hasEvent(String instance, Kind kind, long fromMillis, long untilMillis) {
        return lifecycles.getOrDefault(instance, List.of()).stream()
                .anyMatch(each -> each.kind() == kind && each.millis() >= fromMillis && each.millis() <= untilMillis);
    }

    /** Returns what the readers did with the value of a write, and what happened to their processes meanwhile. */
    List<InstanceEvent> listEvents(RecordedWrite write, List<String> readers) {
        Stream<InstanceEvent> processes = lifecycles.values().stream()
                .flatMap(List::stream)
                .filter(each -> readers.contains(each.application())
                        && each.kind() != Kind.RECONNECTING
                        && each.millis() >= write.startMillis() - RECONNECTION_MILLIS
                        && each.millis() <= write.endMillis());
        return Stream.concat(byValue.getOrDefault(write.id(), List.of()).stream(), processes)
                .sorted(Comparator.comparingLong(InstanceEvent::millis))
                .toList();
    }
}
