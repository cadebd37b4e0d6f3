package dev.attune.simulator.outcome;

import dev.attune.simulator.outcome.InstanceEvent.Kind;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The application code of one test process. It treats each value by its {@link ValueEffect}, and records that. Not thread-safe. */
public final class RecordingApplication {
    private final String instance;
    private final boolean strict;
    private final LongSupplier clock;
    private final Consumer<InstanceEvent> events;
    private final Map<String, String> running = new TreeMap<>();
    private final Set<String> rejected = new HashSet<>();

    /** @param strict whether this is the one instance on which some values are rejected or fail */
    public RecordingApplication(String instance, boolean strict, LongSupplier clock, Consumer<InstanceEvent> events) {
        this.instance = instance;
        this.strict = strict;
        this.clock = clock;
        this.events = events;
    }

    /** Returns whether these values end a process. */
    public static boolean isFatal(Map<String, String> values) {
        return values.values().stream().anyMatch(each -> ValueEffect.of(each) == ValueEffect.CRASHES);
    }

    public Map<String, String> running() {
        return new TreeMap<>(running);
    }

    /** Records an event of the process. */
    public void record(Kind kind) {
        record(kind, List.of(""));
    }

    private void record(Kind kind, Collection<String> values) {
        for (String each : new TreeSet<>(values))
            events.accept(new InstanceEvent(clock.getAsLong(), instance, kind, each));
    }

    /** Takes the first values, which are not validated. */
    public void load(Map<String, String> values, long startMillis) {
        running.putAll(values);
        for (String each : new TreeSet<>(values.values()))
            events.accept(new InstanceEvent(startMillis, instance, Kind.LOADED, each));
    }

    /** Records that the SDK had switched to the first values before the application took them, which it reports as applied. */
    public void recordEarlySwitch() {
        record(Kind.APPLIED, running.values());
    }

    /** Records which of the changed values end the process. */
    public void recordDeath(Map<String, String> changed) {
        record(
                Kind.DIED,
                changed.values().stream()
                        .filter(each -> ValueEffect.of(each) == ValueEffect.CRASHES)
                        .toList());
    }

    /** Returns why it rejects the changed values; empty if it accepts them. */
    public String validate(Map<String, String> changed) {
        List<String> bad = changed.values().stream()
                .filter(each -> ValueEffect.of(each).isRejected(strict))
                .toList();
        if (bad.isEmpty()) {
            record(Kind.ACCEPTED, changed.values());
            return "";
        }
        record(Kind.REJECTED, bad);
        recordOthers(Kind.HELD_BACK, changed, bad);
        // A value that has broken the instance before is no excuse for failing a later write.
        if (!rejected.containsAll(bad)) recordOthers(Kind.IN_BAD_UPDATE, changed, bad);
        rejected.addAll(bad);
        return bad.get(0) + " is invalid";
    }

    /** Starts to apply the changed values, and returns how many milliseconds that takes. */
    public long startApplying(Map<String, String> changed) {
        record(Kind.APPLYING, changed.values());
        return changed.values().stream()
                .filter(each -> strict || ValueEffect.of(each) != ValueEffect.FAILS_SLOWLY_ON_ONE)
                .mapToLong(ValueEffect::measureApplyMillis)
                .max()
                .orElse(0);
    }

    /** Returns why it failed to apply the changed values; empty if it runs all of them. */
    public String finishApplying(Map<String, String> changed) {
        List<String> bad = changed.values().stream()
                .filter(each -> ValueEffect.of(each).fails(strict))
                .toList();
        Map<String, String> good = new TreeMap<>(changed);
        good.values().removeAll(bad);
        running.putAll(good);
        record(Kind.APPLIED, good.values());
        if (bad.isEmpty()) return "";
        record(Kind.FAILED, bad);
        recordOthers(Kind.IN_BAD_UPDATE, changed, bad);
        return "cannot use " + bad.get(0);
    }

    private void recordOthers(Kind kind, Map<String, String> changed, List<String> bad) {
        record(
                kind,
                changed.values().stream().filter(each -> !bad.contains(each)).toList());
    }
}
