package dev.attune.health.compare;

import static dev.attune.health.compare.ShareDetector.ANY;
import static dev.attune.health.compare.WorkScope.CALLEES;
import static dev.attune.health.compare.WorkScope.CALLS;
import static dev.attune.health.compare.WorkScope.OTHER_WORK;
import static dev.attune.health.compare.WorkScope.REQUESTS;
import static dev.attune.health.compare.WorkScope.RETRIED;
import static dev.attune.health.compare.WorkScope.ROUTES;
import static dev.attune.health.compare.WorkScope.RUNS;
import static dev.attune.health.compare.WorkScope.WORK;
import static dev.attune.health.work.Symptom.ABANDONED;
import static dev.attune.health.work.Symptom.FAILS;
import static dev.attune.health.work.Symptom.REDIRECTS;
import static dev.attune.health.work.Symptom.REJECTS;

import dev.attune.health.compare.HangDetector.Sign;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The table of what counts as harm. Each constant is a row, whose lines begin with the harm that explains most. Without other instances to
 * compare with, the limits are wide: a daily peak, a burst, a scanner and a deployment stay within them.
 *
 * @param isSure whether its harm affects most of the application, and is clear after one minute
 * @param countsUnavailable whether 503 responses are failures
 */
public record Thresholds(Proof proof, List<Line> lines, boolean isSure, boolean countsUnavailable) {
    /** A rise of the share of failures by this much is an incident. */
    public static final double INCIDENT_RISE = 0.1;

    static final Detector SLOWER = new SlownessDetector(3, 0.02);
    private static final Detector OPERATION_SLOWER = new SlownessDetector(5, 0.1);
    private static final Detector MOST_UNREADY = new ReadinessDetector(0.500_1);
    private static final WorkScope NOT_RUNS = OTHER_WORK.where(each -> each != WorkKind.RUNS);
    private static final WorkScope NOT_RETRIED = WORK.where(each -> !each.isRetried());

    /** Most of the work is lost for a minute. */
    public static final Thresholds SURE = new Thresholds(
            Proof.LASTING,
            List.of(
                    new Line(REQUESTS, MOST_UNREADY, 6, 1),
                    new Line(REQUESTS, share(FAILS, 0.5, 0.5), 6, 20),
                    new Line(REQUESTS, share(REJECTS, 0.8, 0.5), 6, 20),
                    new Line(REQUESTS, share(ABANDONED, 0.8, 0.5), 6, 20),
                    new Line(REQUESTS, share(REDIRECTS, 0.8, 0.5), 6, 20),
                    new Line(NOT_RUNS, share(FAILS, 0.5, 0.5), 6, 10),
                    new Line(RUNS, share(FAILS, 0.5, 0.5), 6, 5),
                    new Line(OTHER_WORK, share(REJECTS, 0.8, 0.5), 6, 10),
                    new Line(OTHER_WORK, share(ABANDONED, 0.8, 0.5), 6, 10)),
            true,
            true);

    /** An application is worse than before for two minutes. */
    public static final Thresholds REPORTED = row(
            Proof.LASTING,
            new Line(REQUESTS, share(FAILS, INCIDENT_RISE, ANY), 12, 20),
            new Line(REQUESTS, share(REJECTS, 0.5, 0.5), 12, 20),
            new Line(REQUESTS, share(ABANDONED, 0.25, ANY), 12, 20),
            new Line(REQUESTS, share(REDIRECTS, 0.5, 0.5), 12, 20),
            new Line(REQUESTS, new ReadinessDetector(0.5), 12, 1),
            new Line(REQUESTS, new HangDetector(0, Sign.STUCK), 12, 10),
            new Line(REQUESTS, new HangDetector(0, Sign.STEADY), 12, 50),
            new Line(ROUTES, share(FAILS, 0.8, ANY), 12, 10),
            new Line(ROUTES, share(REJECTS, 0.8, 0.5), 12, 10),
            new Line(ROUTES, share(ABANDONED, 0.8, 0.5), 12, 10),
            new Line(ROUTES, share(REDIRECTS, 0.8, 0.5), 12, 10),
            new Line(ROUTES, new HangDetector(0, Sign.STUCK), 12, 10),
            new Line(ROUTES, new FilterDetector(FAILS, 0), 12, 50),
            new Line(ROUTES, new FilterDetector(REJECTS, 0), 12, 50),
            new Line(ROUTES, new FilterDetector(REDIRECTS, 0), 12, 50),
            new Line(REQUESTS, SLOWER, 12, 20),
            new Line(ROUTES, OPERATION_SLOWER, 12, 20),
            new Line(CALLS, share(FAILS, INCIDENT_RISE, ANY), 12, 10),
            new Line(RUNS, share(FAILS, INCIDENT_RISE, ANY), 12, 5),
            new Line(RETRIED, share(FAILS, INCIDENT_RISE, ANY), 12, 10 * Retries.ATTEMPTS),
            new Line(CALLS.operations(), new SlownessDetector(3, 0.05), 12, 20),
            new Line(OTHER_WORK.operations(), new HangDetector(0, Sign.STEADY), 12, 50),
            new Line(ROUTES, new NewErrorDetector(), 12, 10),
            new Line(CALLEES, share(FAILS, 0.25, ANY), 12, 20),
            new Line(CALLEES, share(REJECTS, 0.5, ANY), 12, 20));

    /** The last moments are worse than usual. The 4xx responses and redirects of one route are no incident, nor is a part of other work. */
    public static final Thresholds INCIDENT = REPORTED.only(each -> each.isOfRequests()
                    && !(each.scope.isOfRoutes() && (each.symptom() == REJECTS || each.symptom() == REDIRECTS)))
            .change(each -> new Line(each.scope, each.detector, 2, each.work))
            .plus(SURE.only(each -> !each.isOfRequests() && each.symptom() == FAILS)
                    .change(each -> new Line(each.scope, each.detector, 3, each.work)));

    /** One instance has lost its work for two minutes. */
    public static final Thresholds INSTANCE = row(
            Proof.LASTING,
            new Line(REQUESTS, share(FAILS, 0.8, ANY), 12, 10),
            new Line(REQUESTS, share(REJECTS, 0.8, 0.5), 12, 10),
            new Line(REQUESTS, share(ABANDONED, 0.8, 0.5), 12, 10),
            new Line(REQUESTS, share(REDIRECTS, 0.8, 0.5), 12, 10),
            new Line(REQUESTS, new HangDetector(0, Sign.NOT_IDLE), 12, 50));

    /** Harm that is plain within seconds. */
    public static final Thresholds GROSS = row(
            Proof.PLAIN,
            new Line(REQUESTS, MOST_UNREADY, 0, 1),
            new Line(REQUESTS, new HangDetector(0.6, Sign.STUCK), 0, 0),
            new Line(REQUESTS, new HangDetector(0.1, Sign.NOT_IDLE), 0, 15),
            gross(NOT_RETRIED, FAILS, INCIDENT_RISE, ANY),
            gross(WORK.where(WorkKind::isRetried), FAILS, INCIDENT_RISE, 0.6),
            gross(WORK, REJECTS, 0.3, 0.6),
            gross(WORK, ABANDONED, 0.3, 0.6),
            gross(WORK, REDIRECTS, 0.3, 0.6),
            new Line(WORK.where(WorkKind::isAwaited), SLOWER, 0, 5),
            gross(NOT_RETRIED.operations(), FAILS, 0.5, ANY),
            gross(RETRIED.operations(), FAILS, 0.5, 0.6),
            gross(WORK.operations(), REJECTS, 0.5, 0.6),
            gross(WORK.operations(), ABANDONED, 0.5, 0.6),
            gross(WORK.operations(), REDIRECTS, 0.5, 0.6),
            new Line(WORK.where(WorkKind::isAwaited).operations(), OPERATION_SLOWER, 0, 5));

    /** Harm that is plain within seconds, and unlikely to be chance although the reference fails too. */
    public static final Thresholds SUDDEN = GROSS.with(Proof.SUSPECTED);

    /** An application is worse than just before a tuning step. It is busy, so a smaller slowdown builds a backlog, and an undo costs little. */
    public static final Thresholds TUNING =
            SUDDEN.change(each -> each.detector instanceof SlownessDetector(double _, double seconds)
                    ? new Line(each.scope, new SlownessDetector(1.5, seconds), each.steps, each.work)
                    : each);

    /** The canaries have more failures than the other instances, in too little work for any other row. */
    public static final Thresholds FEW =
            row(Proof.EXACT, new Line(NOT_RETRIED, new ShareDetector(FAILS, 0.01, ANY, 2), 0, 0));

    /** The canaries probably have more failures than the other instances, however few. It counts only if two tests show it. */
    public static final Thresholds FAINT =
            row(Proof.LIKELY, new Line(NOT_RETRIED, new ShareDetector(FAILS, 0, ANY, 2), 0, 0));

    /** A main route has stopped, and nothing rules out a hang. That is no harm, but no good news either. */
    public static final Thresholds STOPPED_ROUTE =
            row(Proof.PLAIN, new Line(ROUTES, new HangDetector(0, Sign.NOT_IDLE), 0, 50));

    /** Work is stuck in progress, however much still ends. */
    public static final Thresholds STUCK =
            row(Proof.PLAIN, new Line(REQUESTS, new HangDetector(ANY, Sign.STUCK), 0, 0));

    /** The other work of the canaries is worse than before. A quiet one has too little time for many failures, so their share must be larger. */
    public static final Thresholds CANARY_WORK = row(
            Proof.LASTING,
            new Line(CALLS, share(FAILS, 0.05, ANY), 12, 10),
            new Line(RUNS, share(FAILS, 0.05, ANY), 12, 5),
            new Line(RETRIED, share(FAILS, 0.05, ANY), 12, 10 * Retries.ATTEMPTS),
            new Line(RETRIED, share(FAILS, 0.15, ANY), 12, 2 * Retries.ATTEMPTS),
            new Line(CALLS.operations(), new SlownessDetector(3, 0.05), 12, 20));

    /** The canaries' calls to another service are worse than those of the other instances. */
    public static final Thresholds CANARY_CALLS = row(
            Proof.PROVEN,
            new Line(CALLEES, share(FAILS, 0.1, ANY), 6, 0),
            new Line(CALLEES, share(REJECTS, 0.5, ANY), 6, 0),
            new Line(CALLEES, new VolumeDetector(2.5), 12, 0));

    /** The calls to another service have stopped. That is no harm, because caches and switches stop them on purpose. */
    public static final Thresholds STOPPED_CALLS =
            row(Proof.PLAIN, new Line(CALLEES, new HangDetector(0, Sign.NONE), 0, 20));

    /** The canaries' requests are worse than those of the other instances. Bursts of 5xx responses are common, so those must last longest. */
    public static final Thresholds CANARY = row(
            Proof.PROVEN,
            new Line(ROUTES, share(FAILS, 0.1, ANY), 12, 0),
            new Line(REQUESTS, share(REJECTS, 0.05, ANY), 3, 0),
            new Line(ROUTES, share(REJECTS, 0.1, ANY), 3, 0),
            new Line(ROUTES, new FilterDetector(REJECTS, 0.5), 3, 0),
            new Line(REQUESTS, share(ABANDONED, 0.05, ANY), 3, 0),
            new Line(ROUTES, share(ABANDONED, 0.1, ANY), 3, 0),
            new Line(ROUTES, new FilterDetector(ABANDONED, 0.5), 3, 0),
            new Line(REQUESTS, share(REDIRECTS, 0.25, ANY), 3, 0),
            new Line(ROUTES, share(REDIRECTS, 0.5, ANY), 3, 0),
            new Line(ROUTES, new FilterDetector(REDIRECTS, 0.5), 3, 0),
            new Line(REQUESTS, new HangDetector(0.1, Sign.NOT_IDLE), 6, 0),
            new Line(ROUTES, new HangDetector(0.2, Sign.NOT_IDLE), 6, 0),
            new Line(REQUESTS, new SlownessDetector(1, 0.005), 6, 0),
            new Line(ROUTES, new SlownessDetector(2, 0.02), 6, 0));

    /** The requests of all instances are far worse than before a rollout, as through a database that they share. */
    public static final Thresholds FLEET = row(
                    Proof.CERTAIN,
                    new Line(REQUESTS, share(FAILS, INCIDENT_RISE, ANY), 0, 0),
                    new Line(ROUTES, share(FAILS, 0.3, ANY), 0, 0),
                    new Line(REQUESTS, share(REJECTS, 0.1, ANY), 0, 0),
                    new Line(ROUTES, share(REJECTS, 0.3, ANY), 0, 0),
                    new Line(REQUESTS, share(ABANDONED, 0.1, ANY), 0, 0),
                    new Line(ROUTES, share(ABANDONED, 0.3, ANY), 0, 0),
                    new Line(REQUESTS, new SlownessDetector(2, 0.02), 0, 0),
                    new Line(ROUTES, new SlownessDetector(3, 0.1), 0, 0))
            .plus(CANARY.only(each -> each.detector instanceof FilterDetector
                    || each.symptom() == REDIRECTS
                    || each.symptom() == Symptom.SILENT));

    /** More users of a flag's variant are affected than of its other variants. Each user is one request here, and a few cannot decide. */
    public static final Thresholds VARIANT =
            row(Proof.CERTAIN, new Line(REQUESTS, new ShareDetector(FAILS, 0.01, ANY, 3), 0, 0));

    /**
     * One limit.
     *
     * @param steps how long the harm must last, if its {@link Proof} asks for that
     * @param work how much the detector must have counted. A window grows until it has
     */
    public record Line(WorkScope scope, Detector detector, int steps, double work) {
        public Symptom symptom() {
            return detector.symptom();
        }

        /** Returns whether it is about HTTP requests, or about the application as a whole. */
        public boolean isOfRequests() {
            return scope.kinds().test(WorkKind.REQUESTS);
        }
    }

    private static Thresholds row(Proof proof, Line... lines) {
        return new Thresholds(proof, List.of(lines), false, true);
    }

    private static Detector share(Symptom symptom, double rise, double kept) {
        return new ShareDetector(symptom, rise, kept, 0);
    }

    private static Line gross(WorkScope scope, Symptom symptom, double rise, double kept) {
        return new Line(scope, new ShareDetector(symptom, rise, kept, Detector.PLAIN_EVENTS_MIN), 0, 5);
    }

    /** Returns the row for a group that completes at most a share of its expected requests. With under 20 of those, silence can be random. */
    public static Thresholds ofThroughput(double remaining) {
        return row(Proof.PLAIN, new Line(REQUESTS, new HangDetector(remaining, Sign.NOT_IDLE), 6, 20));
    }

    /** Returns this row with some of its lines. */
    public Thresholds only(Predicate<Line> condition) {
        return withLines(lines.stream().filter(condition));
    }

    /** Returns the same limits with another proof. */
    public Thresholds with(Proof other) {
        return new Thresholds(other, lines, isSure, countsUnavailable);
    }

    /** Returns the same limits for a share of their time and work. */
    public Thresholds shorten(double share) {
        return change(each -> new Line(each.scope, each.detector, (int) (share * each.steps), share * each.work));
    }

    /**
     * Returns this row with more room for slowness.
     *
     * @param factorMin what a guard allows
     * @param usualFactor how many times slower than their reference the instances usually are
     */
    public Thresholds allowSlowness(double factorMin, double usualFactor) {
        return change(each -> each.detector instanceof SlownessDetector(double factor, double seconds)
                ? new Line(
                        each.scope,
                        new SlownessDetector(Math.max(factor, factorMin) * usualFactor, seconds),
                        each.steps,
                        each.work)
                : each);
    }

    /** Returns this row for an application that responds with 503 on purpose. */
    public Thresholds excuseUnavailable() {
        return new Thresholds(proof, lines, isSure, false);
    }

    /** Returns the responses that have a symptom. */
    public double count(Symptom symptom, Work work) {
        return symptom == FAILS && !countsUnavailable ? work.failed() : symptom.count(work);
    }

    private Thresholds change(UnaryOperator<Line> change) {
        return withLines(lines.stream().map(change));
    }

    private Thresholds plus(Thresholds other) {
        return withLines(Stream.concat(lines.stream(), other.lines.stream()));
    }

    private Thresholds withLines(Stream<Line> others) {
        return new Thresholds(proof, others.toList(), isSure, countsUnavailable);
    }
}
