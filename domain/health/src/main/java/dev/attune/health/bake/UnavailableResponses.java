package dev.attune.health.bake;

import dev.attune.health.work.InstanceReadings;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.WorkProgress;

/** Tells the prompt 503 responses of a disabled feature from timeouts. Their durations are not recorded, but the work in progress shows them. */
final class UnavailableResponses {
    private static final double TIMEOUT_SECONDS_MIN = 0.5;

    private UnavailableResponses() {}

    /** Returns false if the work in progress is not reported. */
    static boolean areTimeouts(Period now, Reference reference) {
        if (reference.readProgress(now) != WorkProgress.STUCK) return false;
        // By Little's law, the mean work in progress is the time that all requests take in each second.
        double seconds = measureProgress(now) * now.steps() * reference.stepSeconds();
        return seconds - now.total().seconds()
                >= TIMEOUT_SECONDS_MIN * now.total().unavailable();
    }

    private static double measureProgress(Period period) {
        double requests = 0;
        for (String each : period.states().names()) {
            InstanceReadings state = period.states().get(each);
            if (state.progressReports() > 0) requests += state.inProgress() / state.progressReports();
        }
        return requests;
    }
}
