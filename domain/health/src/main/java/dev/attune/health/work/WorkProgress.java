package dev.attune.health.work;

/**
 * What the work in progress says about requests that are missing: whether they hang, or have not arrived.
 *
 * <p>By Little's law, the requests that end account for as much work in progress as their durations add up to. Only the rest can hang. Streams
 * are always in that rest, so it is compared with the usual one.
 */
public enum WorkProgress {
    /** It is not reported, or streams hide it. */
    UNKNOWN,
    /** Nothing hangs. */
    IDLE,
    /** Requests have begun, and do not end. */
    STUCK;

    private static final double REQUESTS_MIN = 0.5;
    private static final double STREAMS_GROWTH = 1.25;
    private static final double DEVIATIONS = 2;

    /** Returns the state of the instances in a period. */
    public static WorkProgress of(Period now, Period usual, double stepSeconds) {
        Backlog own = Backlog.measure(now, stepSeconds);
        double least = REQUESTS_MIN + DEVIATIONS * StrictMath.sqrt(own.variance);
        if (own.requests < least) return IDLE;
        double streams = Math.max(0, Backlog.measure(usual, stepSeconds).requests);
        return own.requests >= least + STREAMS_GROWTH * streams ? STUCK : UNKNOWN;
    }

    /** The mean number of requests in progress that those which ended do not account for; NaN if no instance reports it. */
    private record Backlog(double requests, double variance) {
        static Backlog measure(Period period, double stepSeconds) {
            double requests = 0;
            double variance = 0;
            boolean isReported = false;
            for (String each : period.states().names()) {
                InstanceReadings state = period.states().get(each);
                if (state.progressReports() == 0) continue;
                isReported = true;
                double busy = Math.max(0, period.instances().get(each).seconds()) / (period.steps() * stepSeconds);
                requests += state.inProgress() / state.progressReports() - busy;
                variance += busy / state.progressReports();
            }
            return new Backlog(isReported ? requests : Double.NaN, variance);
        }
    }
}
