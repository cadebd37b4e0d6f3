package dev.attune.services.delivery.crashes;

import dev.attune.config.instance.CrashReport;
import dev.attune.services.delivery.crashes.LostConnections.Loss;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * How many of the instances that got a release have died since, and were not replaced.
 *
 * @param failing whether starts have failed, or new processes have died too
 */
record CrashTally(int died, int instances, boolean failing) {
    private static final int LOOP_DEATHS = 2;
    private static final long JOB_MILLIS_MAX = 600_000;
    private static final CrashTally NONE = new CrashTally(0, 0, false);

    /**
     * A deployment replaces what it stops, so new connections make up for lost ones, unless new processes keep dying too.
     *
     * @param connected the time of each present connection, by instance
     */
    static CrashTally count(CrashReport.Suspect suspect, List<Loss> losses, Map<String, Long> connected) {
        CrashTally tally = countAt(suspect.reachedMillis(), suspect, losses, connected);
        return tally.died == 1 && losses.stream().allMatch(CrashTally::mayBeJob) ? NONE : tally;
    }

    static boolean mayBeJob(Loss loss) {
        return loss.exited() && !loss.failedStart() && loss.newProcess() && loss.uptimeMillis() < JOB_MILLIS_MAX;
    }

    /** Counts the processes that have started with the release, as after a deployment. A single one may have been a job. */
    static CrashTally countStarted(CrashReport.Suspect suspect, List<Loss> losses, Map<String, Long> connected) {
        List<Loss> later = losses.stream()
                .filter(each -> each.newProcess() && each.connectedMillis() > suspect.reachedMillis())
                .toList();

        if (later.isEmpty()) return NONE;
        return LongStream.of(
                        later.stream().mapToLong(Loss::lostMillis).min().orElseThrow() - 1,
                        later.stream().mapToLong(Loss::connectedMillis).max().orElseThrow())
                .mapToObj(moment -> countAt(moment, suspect, later, connected))
                .filter(each -> each.isAlarming()
                        && (each.died > 1 || isLoop(later) || later.stream().anyMatch(Loss::failedStart)))
                .findFirst()
                .orElse(NONE);
    }

    private static boolean isLoop(List<Loss> losses) {
        return losses.stream().filter(each -> !mayBeJob(each)).count() > LOOP_DEATHS;
    }

    /** Counts the instances that were connected at a moment at which the release was current. */
    private static CrashTally countAt(
            long released, CrashReport.Suspect suspect, List<Loss> losses, Map<String, Long> connected) {
        Set<String> lost = new HashSet<>();
        int laterDeaths = 0;
        boolean failedStart = false;
        for (Loss each : losses) {
            if (each.lostMillis() < released
                    || !each.overlays().contains(suspect.file().cluster())) continue;
            failedStart |= each.failedStart();
            if (each.connectedMillis() <= released) lost.add(each.instance());
            else if (each.newProcess()) laterDeaths++;
        }
        lost.removeIf(id -> connected.getOrDefault(id, Long.MAX_VALUE) <= released);
        int survivors = (int)
                connected.values().stream().filter(since -> since <= released).count();
        int replacements = laterDeaths >= LOOP_DEATHS * lost.size() ? 0 : connected.size() - survivors;
        return new CrashTally(
                Math.max(0, lost.size() - replacements), lost.size() + survivors, failedStart || laterDeaths > 0);
    }

    /** While a quarter of the instances run well with the release, a scale-down explains the others as well as a crash does. */
    boolean isAlarming() {
        return failing ? 2 * died > instances : 4 * died > 3 * instances;
    }
}
