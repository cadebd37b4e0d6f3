package dev.attune.client.signal;

import dev.attune.model.flags.FlagOrigin;
import dev.attune.model.flags.FlagReport;
import dev.attune.model.flags.FlagVersion;
import dev.attune.model.flags.UserSample;
import dev.attune.model.signal.Measurement;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Records which flags an application evaluates, and the work of their variants. Pass it to {@link Signals#source}. Internal: the OpenFeature provider
 * calls it. Thread-safe.
 */
public final class FlagCounter implements SignalSource {
    private static final System.Logger LOG = System.getLogger(FlagCounter.class.getName());
    // A flag that stays in use is named in one of this many reports.
    private static final int REPORTS_PER_USE = 6;

    private final Map<String, Use> found = new ConcurrentHashMap<>();
    private final Map<String, Use> missing = new ConcurrentHashMap<>();
    private final Map<Variant, UserSample> samples = new ConcurrentHashMap<>();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    private record Variant(FlagVersion version, String name) {}

    private record Use(FlagOrigin origin, int timesCollected) {}

    /** Records an evaluation, also of a flag that does not exist. A repeated one costs a lookup. */
    public void countEvaluation(String flag, FlagOrigin origin) {
        Map<String, Use> uses = origin == FlagOrigin.MISSING ? missing : found;
        Use known = uses.get(flag);
        if (known != null && known.origin == origin) return;
        if (hasRoom(uses, origin == FlagOrigin.MISSING ? FlagReport.MISSING_MAX : FlagReport.FLAGS_MAX, flag))
            uses.put(flag, new Use(origin, 0));
    }

    /**
     * Records a finished request, message or job. Call it once for each variant that the work evaluated, if {@code fractional} chose the variant.
     *
     * @param user a well-mixed hash of the value by which the user was assigned
     */
    public void countWork(FlagVersion version, String variant, int user, boolean failed, long durationNanos) {
        Variant key = new Variant(version, variant);
        if (!samples.containsKey(key) && !hasRoom(samples, FlagReport.VARIANTS_MAX, version.flag())) return;
        UserSample.Tally tally = new UserSample.Tally(1, failed ? 1 : 0, failed ? 0 : Math.max(0, durationNanos) / 1e9);
        samples.compute(key, (same, present) -> {
            UserSample sample = present == null ? new UserSample() : present;
            sample.add(Integer.toUnsignedLong(user), tally);
            return sample;
        });
    }

    private boolean hasRoom(Map<?, ?> entries, int limit, String flag) {
        if (entries.size() < limit && flag.length() <= FlagReport.NAME_LENGTH_MAX) return true;
        if (!hasWarned.getAndSet(true))
            LOG.log(
                    System.Logger.Level.WARNING,
                    "some flags are not reported to Attune: the limits are " + FlagReport.FLAGS_MAX + " flags, "
                            + FlagReport.MISSING_MAX + " missing ones, " + FlagReport.VARIANTS_MAX
                            + " variants at a percentage, and names of " + FlagReport.NAME_LENGTH_MAX + " characters");
        return false;
    }

    @Override
    public void collect(Consumer<Measurement> to) {
        collectUses(found, to);
        collectUses(missing, to);
        for (Variant each : Map.copyOf(samples).keySet()) {
            UserSample sample = samples.remove(each);
            if (sample != null) to.accept(new FlagReport.Work(each.version, each.name, sample.toMap()).toMeasurement());
        }
    }

    private static void collectUses(Map<String, Use> uses, Consumer<Measurement> to) {
        Map.copyOf(uses).forEach((flag, use) -> {
            if (use.timesCollected == 0) to.accept(new FlagReport.Use(flag, use.origin).toMeasurement());
            if (use.timesCollected + 1 == REPORTS_PER_USE) uses.remove(flag, use);
            else uses.replace(flag, use, new Use(use.origin, use.timesCollected + 1));
        });
    }
}
