package dev.attune.services.crashes;

import dev.attune.config.instance.CrashReport;
import dev.attune.services.crashes.LostConnections.Loss;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How many of the instances that got a release have died since, and were not replaced. */
record CrashTally(int died, int instances) {
    private static final int LOOP_DEATHS = 2;

    /**
     * A deployment replaces what it stops, so new connections make up for lost ones, unless new processes keep dying too.
     *
     * @param connected the time of each present connection, by instance
     */
    static CrashTally count(CrashReport.Suspect suspect, List<Loss> losses, Map<String, Long> connected) {
        long released = suspect.timeMillis();
        Set<String> lost = new HashSet<>();
        int laterDeaths = 0;
        for (Loss each : losses) {
            if (each.lostMillis() < released
                    || !each.overlays().contains(suspect.file().cluster())) continue;
            if (each.connectedMillis() <= released) lost.add(each.instance());
            else if (each.newProcess()) laterDeaths++;
        }
        lost.removeIf(id -> connected.getOrDefault(id, Long.MAX_VALUE) <= released);
        int survivors = (int)
                connected.values().stream().filter(since -> since <= released).count();
        int replacements = laterDeaths >= LOOP_DEATHS * lost.size() ? 0 : connected.size() - survivors;
        return new CrashTally(Math.max(0, lost.size() - replacements), lost.size() + survivors);
    }

    boolean isMost() {
        return 2 * died > instances;
    }
}
