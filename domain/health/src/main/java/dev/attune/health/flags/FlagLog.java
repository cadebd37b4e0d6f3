package dev.attune.health.flags;

import dev.attune.model.flags.FlagOrigin;
import dev.attune.model.flags.FlagReport;
import dev.attune.model.flags.FlagVersion;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the instances of one application have reported about flags. Not thread-safe. */
public final class FlagLog {
    private static final int USES_MAX = FlagReport.FLAGS_MAX + FlagReport.MISSING_MAX;
    // During a test, the canary has other definitions.
    private static final int VARIANTS_MAX = 2 * FlagReport.VARIANTS_MAX;
    private static final long USE_MILLIS = 3_600_000;
    private static final int ENTRY_BYTES = 600;
    private static final int USER_BYTES = 110;

    private final Steps steps;
    private final Map<FlagReport.Use, Long> uses = new LinkedHashMap<>();
    private final Map<FlagVersion, FlagTrial> trials = new LinkedHashMap<>();

    public FlagLog(Steps steps) {
        this.steps = steps;
    }

    /** @param mayGrow whether there is memory for further flags */
    public void add(FlagReport report, boolean mayGrow, long nowMillis) {
        switch (report) {
            case FlagReport.Use use -> {
                if (uses.containsKey(use) || (mayGrow && uses.size() < USES_MAX)) uses.put(use, nowMillis);
            }
            case FlagReport.Work work -> {
                if (work.version().origin() != FlagOrigin.MISSING) addWork(work, mayGrow, nowMillis);
            }
        }
    }

    private void addWork(FlagReport.Work work, boolean mayGrow, long nowMillis) {
        FlagVersion key = withoutRelease(work.version());
        FlagTrial trial = trials.get(key);
        boolean isNew = trial == null || !trial.has(work.variant());
        if (isNew && (!mayGrow || countVariants() >= VARIANTS_MAX)) return;
        trials.computeIfAbsent(key, absent -> new FlagTrial(work.version(), steps.millis(), nowMillis))
                .add(work, nowMillis);
    }

    private static FlagVersion withoutRelease(FlagVersion version) {
        return new FlagVersion(version.flag(), version.origin(), version.overlay(), 0, version.digest());
    }

    private int countVariants() {
        return trials.values().stream().mapToInt(FlagTrial::countVariants).sum();
    }

    /** Returns when each flag was last reported, in epoch milliseconds. */
    public Map<FlagReport.Use, Long> listUses() {
        return new LinkedHashMap<>(uses);
    }

    /** Judges the definitions that have had work at or after a time, the oldest first. */
    public List<FlagStanding> judge(long sinceMillis) {
        return trials.values().stream()
                .filter(each -> each.heardMillis() >= sinceMillis)
                .map(FlagTrial::judge)
                .toList();
    }

    /** Judges the definitions that have had work since the last call. A report can be added long after its time. */
    public List<FlagStanding> judgeNews() {
        List<FlagStanding> judged = new ArrayList<>();
        for (FlagTrial each : trials.values()) if (each.takeNews()) judged.add(each.judge());
        return judged;
    }

    /** Drops the work of a definition, so that it begins without a past if it comes back. */
    public void forget(FlagVersion version) {
        trials.remove(withoutRelease(version));
    }

    /** Drops the work of all definitions, to free memory. */
    public void forgetWork() {
        trials.clear();
    }

    /** Drops what has not been reported for an hour. */
    public void expire(long nowMillis) {
        uses.values().removeIf(each -> nowMillis - each > USE_MILLIS);
        trials.values().removeIf(each -> each.isSilent(nowMillis));
    }

    /** Estimates its memory. */
    public long bytes() {
        long sampled =
                trials.values().stream().mapToLong(FlagTrial::countSampled).sum();
        return (long) ENTRY_BYTES * (uses.size() + countVariants()) + USER_BYTES * sampled;
    }
}
