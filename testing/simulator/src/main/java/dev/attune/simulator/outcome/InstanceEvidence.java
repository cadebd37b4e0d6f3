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
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** An index of what the instances did. */
final class InstanceEvidence {
    /** How long an instance may need after a freeze to find its connection closed, and to open another. */
    private static final long RECONNECTION_MILLIS = 15_000;
    /** How long a node may need to notice that a process has ended. */
    private static final long NOTICE_MILLIS = 2_000;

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

    /** Returns the instances that had done one of these things with a value of a write when it ended. */
    Set<String> find(RecordedWrite write, Kind... kinds) {
        return find(write.values().values(), write.latestEndMillis(), kinds);
    }

    /** Returns the instances that did one of these things with a value of a write, even after its end. */
    Set<String> findEver(RecordedWrite write, Kind... kinds) {
        return find(write.values().values(), Long.MAX_VALUE, kinds);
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
            if (each.kind() == Kind.RECONNECTING || each.kind() == Kind.RECONNECTED || each.kind() == Kind.ABSENT)
                continue;
            if (each.millis() > untilMillis) break;
            if (each.millis() >= fromMillis) return false;
            steady = each.kind() == Kind.STARTED
                    || (each.kind() == Kind.THAWED && each.millis() + RECONNECTION_MILLIS < fromMillis);
        }
        return steady;
    }

    /** Returns whether an instance crashed, was frozen or was disconnected during a write. An orderly stop is none of these. */
    boolean wasUnreachable(String instance, RecordedWrite write) {
        return hasEvent(instance, Kind.CRASHED, write.startMillis() - NOTICE_MILLIS, write.latestEndMillis())
                || wasCutOff(instance, write);
    }

    /** Returns whether an instance was frozen or disconnected during a write. */
    boolean wasCutOff(String instance, RecordedWrite write) {
        long untilMillis = write.latestEndMillis();
        return wasBetween(instance, Kind.FROZEN, Kind.THAWED, write.startMillis() - RECONNECTION_MILLIS, untilMillis)
                || wasBetween(instance, Kind.RECONNECTING, Kind.RECONNECTED, write.startMillis(), untilMillis);
    }

    /** Returns whether a process was in the state between two events at any time of a period. */
    private boolean wasBetween(String instance, Kind first, Kind last, long fromMillis, long untilMillis) {
        boolean between = false;
        for (InstanceEvent each : lifecycles.getOrDefault(instance, List.of())) {
            if (each.millis() > untilMillis || (between && each.millis() >= fromMillis)) break;
            if (each.kind() == first) between = true;
            else if (each.kind() == last || each.kind() == Kind.CRASHED || each.kind() == Kind.STOPPED) between = false;
        }
        return between;
    }

    /** Returns whether an instance was running and connected during a whole write. */
    boolean wasPresent(String instance, RecordedWrite write) {
        return isSteady(instance, write.startMillis(), write.latestEndMillis()) && !wasUnreachable(instance, write);
    }

    /** Returns the times at which an instance did one of these things with the value of a write. */
    LongStream listMillis(String instance, RecordedWrite write, Kind... kinds) {
        return byValue.getOrDefault(write.id(), List.of()).stream()
                .filter(each ->
                        each.instance().equals(instance) && List.of(kinds).contains(each.kind()))
                .mapToLong(InstanceEvent::millis);
    }

    /** Returns whether an instance failed during a write on a value that had first come together with a rejected one. */
    boolean hasFailedOnHeldValue(String instance, RecordedWrite write) {
        return byValue.values().stream()
                .flatMap(List::stream)
                .filter(each -> each.kind() == Kind.FAILED && each.instance().equals(instance))
                .filter(each -> each.millis() >= write.startMillis() && each.millis() <= write.latestEndMillis())
                .anyMatch(each -> find(List.of(each.value()), each.millis(), Kind.HELD_BACK)
                        .contains(instance));
    }

    /** Returns whether a process of an instance had started with the value of a write before the instance first objected to it. */
    boolean objectedOnlyAfterStart(String instance, RecordedWrite write) {
        long firstMillis =
                listMillis(instance, write, Kind.REJECTED, Kind.FAILED).min().orElse(0);
        return listMillis(instance, write, Kind.LOADED).anyMatch(millis -> millis < firstMillis);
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
                        && each.kind() != Kind.RECONNECTED
                        && each.millis() >= write.startMillis() - RECONNECTION_MILLIS
                        && each.millis() <= write.endMillis());
        return Stream.concat(byValue.getOrDefault(write.id(), List.of()).stream(), processes)
                .sorted(Comparator.comparingLong(InstanceEvent::millis))
                .toList();
    }
}
