package dev.attune.health.scenarios;

import dev.attune.health.guards.CanaryCondition;
import dev.attune.health.guards.GuardMetrics;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.StageAnalysis;
import dev.attune.health.guards.StageReadings;
import dev.attune.health.guards.TrafficHistory;
import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.health.verdict.StageVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * One release under the default guards and timing, in virtual time. The service has two routes and one to five instances, each of
 * which reports at its own moment of a step. Instance 0 is the canary. Times are seconds from the release.
 */
final class SimulatedRelease {
    private static final List<GuardSpec> GUARDS = List.copyOf(GuardSpec.Http.defaults());
    private static final long RELEASE_MILLIS = 1_700_000_400_000L;
    private static final int STEP = 10;
    private static final int DEADLINE = 1_800;
    private static final int ALL = -1;
    private static final double[] ROUTE_SHARES = {0.7, 0.3};
    private static final double[] ROUTE_SECONDS = {0.2, 0.03};

    enum Kind {
        HARMFUL,
        HARMLESS,
        REPAIR
    }

    enum Past {
        CALM,
        OUTAGE_OF_ALL_INSTANCES,
        OUTAGE_OF_ONE_INSTANCE,
        OUTAGE_WITHOUT_A_BASELINE,
        OUTAGE_ENDED_BY_A_ROLLOUT,
        OUTAGE_DURING_THE_STAGE,
        DEPLOYMENT,
        ROLLED_BACK_RELEASE,
        BURSTS,
        GAP_IN_THE_METRICS,
        NEW_LEADER
    }

    private enum Symptom {
        FAILS,
        REJECTS,
        HANGS,
        SLOWS
    }

    /** @param size the share of the route's requests that are affected, or the factor by which they slow down */
    private record Fault(Symptom symptom, double size, int route, int instance, double from, double to) {
        double overlap(int onInstance, int onRoute, double end) {
            if ((instance != ALL && instance != onInstance) || (route != ALL && route != onRoute)) return 0;
            return Math.max(0, Math.min(to, end) - Math.max(from, end - STEP)) / STEP;
        }
    }

    /** @param failedShare the share of all requests that the release fails */
    record Result(Past past, StageVerdict stage, int seconds, double failedShare, String setup) {
        boolean isCommitted() {
            return stage.verdict() == Verdict.OK;
        }

        boolean isRolledBack() {
            return stage.verdict().rollsBack();
        }
    }

    private final SignalStore store = new SignalStore("orders", SignalLimits.DEFAULT);
    private final List<Fault> faults = new ArrayList<>();
    private final List<Disturbances.Span> rollouts = new ArrayList<>();
    private final SplittableRandom random;
    private final int seed;
    private final Past past;
    private final int instances;
    private final double requestsPerSecond;
    private final double usuallyFailed;
    private final double[] phases;
    private final double[] speeds;
    private double knownFrom;
    private double gapFrom;
    private double gapTo;
    private double failedShare;

    SimulatedRelease(Kind kind, int seed) {
        this.seed = seed;
        random = new SplittableRandom(seed).split();
        past = Past.values()[seed % Past.values().length];
        instances = past == Past.OUTAGE_WITHOUT_A_BASELINE ? 1 : random.nextInt(2, 6);
        requestsPerSecond = drawScale(2, 200);
        usuallyFailed = random.nextBoolean() ? 0 : drawScale(0.0001, 0.005);
        phases = random.doubles(instances, 0, STEP).toArray();
        speeds = random.doubles(instances, 0.95, 1.05).toArray();
        knownFrom = -drawScale(600, 1_800);
        store.want(GuardMetrics.listHttpSelectors(), List.of());
        addPast();
        if (kind == Kind.HARMFUL) addHarm();
        if (kind == Kind.REPAIR) addRepairedOutage();
    }

    private void addPast() {
        double end = -drawScale(40, 400);
        double start = end - drawScale(10, 300);
        switch (past) {
            case CALM -> {}
            case OUTAGE_OF_ALL_INSTANCES, OUTAGE_WITHOUT_A_BASELINE -> addOutage(ALL, start, end);
            case OUTAGE_OF_ONE_INSTANCE -> addOutage(random.nextInt(2), start, end);
            case OUTAGE_ENDED_BY_A_ROLLOUT -> {
                addOutage(ALL, start - 180, end);
                rollouts.add(new Disturbances.Span(toMillis(end - 180), toMillis(-STEP)));
            }
            case OUTAGE_DURING_THE_STAGE -> {
                double from = random.nextDouble(0, 150);
                addOutage(ALL, from, from + end - start);
            }
            case DEPLOYMENT -> {
                knownFrom = end - 60;
                for (int i = 0; i < instances; i++) {
                    faults.add(new Fault(Symptom.FAILS, 0.3, ALL, i, knownFrom, knownFrom + drawScale(2, 20)));
                    faults.add(new Fault(Symptom.SLOWS, drawScale(2, 8), ALL, i, knownFrom, end - drawScale(1, 40)));
                }
            }
            case ROLLED_BACK_RELEASE -> {
                addOutage(random.nextInt(2), end - 60, end);
                rollouts.add(new Disturbances.Span(toMillis(end - 60), toMillis(end + 40)));
            }
            case BURSTS -> addBursts();
            case GAP_IN_THE_METRICS -> {
                addOutage(ALL, start, end);
                gapFrom = random.nextDouble(-200, 100);
                gapTo = gapFrom + drawScale(20, 120);
            }
            case NEW_LEADER -> knownFrom = random.nextDouble(-40, 0);
        }
    }

    /** Each instance fails for some seconds every few minutes, also during the stage. */
    private void addBursts() {
        double pause = drawScale(120, 900);
        for (int i = 0; i < instances; i++)
            for (double at = knownFrom; at < DEADLINE; at += pause * random.nextExponential())
                faults.add(new Fault(Symptom.FAILS, drawScale(0.2, 1), ALL, i, at, at + drawScale(1, 15)));
    }

    private void addOutage(int instance, double from, double to) {
        Symptom symptom = random.nextBoolean() ? Symptom.FAILS : Symptom.values()[random.nextInt(4)];
        if (symptom != Symptom.SLOWS)
            faults.add(new Fault(symptom, random.nextBoolean() ? 1 : drawScale(0.2, 1), ALL, instance, from, to));
        if (symptom == Symptom.SLOWS || random.nextBoolean())
            faults.add(new Fault(Symptom.SLOWS, drawScale(2, 10), ALL, instance, from, to));
    }

    private void addHarm() {
        int choice = random.nextInt(10);
        if (choice == 0) {
            faults.add(new Fault(Symptom.SLOWS, drawScale(1.5, 4), ALL, 0, 0, DEADLINE));
            return;
        }
        // The guards tolerate five points more of 4xx responses.
        failedShare = drawScale(choice == 1 ? 0.15 : 0.05, 0.8);
        int route = random.nextBoolean() || failedShare > ROUTE_SHARES[0] ? ALL : failedShare > ROUTE_SHARES[1] ? 0 : 1;
        double size = route == ALL ? failedShare : failedShare / ROUTE_SHARES[route];
        faults.add(new Fault(choice == 1 ? Symptom.REJECTS : Symptom.FAILS, size, route, 0, 0, DEADLINE));
    }

    private void addRepairedOutage() {
        Symptom symptom = Symptom.values()[random.nextInt(3)];
        double size = symptom == Symptom.HANGS || random.nextBoolean() ? 1 : drawScale(0.2, 1);
        double from = -drawScale(60, 600);
        for (int i = 0; i < instances; i++) faults.add(new Fault(symptom, size, ALL, i, from, i == 0 ? 0 : DEADLINE));
    }

    /** Runs the stage until it passes, fails or reaches its deadline. */
    Result run() {
        TreeMap<String, ComparisonSide> sides = new TreeMap<>();
        for (int i = 0; i < instances; i++)
            sides.put("i" + i, i == 0 ? ComparisonSide.CANARY : ComparisonSide.BASELINE);
        StageReadings.Change change = new StageReadings.Change(RELEASE_MILLIS, RELEASE_MILLIS);
        TrafficHistory before = TrafficHistory.UNKNOWN;
        for (int now = STEP * (int) (knownFrom / STEP); ; now += STEP) {
            for (int i = 0; i < instances; i++) report(i, now - STEP + phases[i]);
            if (now <= 0) continue;
            StageEvidence stage =
                    new StageEvidence(List.of(), new StageEvidence.Canaries(1, 1, 0, 0), List.of(), now * 1_000L, "");
            StageAnalysis analysis = new StageAnalysis(
                    store, new ConnectedInstances(sides), change, new Disturbances(rollouts), toMillis(now));
            if (now == STEP) before = analysis.readFleetHistory();
            StageVerdict verdict = analysis.review(
                            StageEvaluator.DEFAULT, GUARDS, stage, Map.of(), before, CanaryCondition.UNKNOWN)
                    .stage();
            if (verdict.verdict() != Verdict.INCONCLUSIVE || now == DEADLINE)
                return new Result(past, verdict, now, failedShare, describeSetup());
        }
    }

    private String describeSetup() {
        return String.format(
                Locale.ROOT,
                "seed %d, %d instances, %.0f requests a second, %s",
                seed,
                instances,
                requestsPerSecond,
                faults.subList(Math.max(0, faults.size() - 3), faults.size()));
    }

    private void report(int instance, double at) {
        if (at >= gapFrom && at < gapTo) return;
        for (int route = 0; route < ROUTE_SHARES.length; route++) {
            double working = requestsPerSecond / instances * STEP * ROUTE_SHARES[route];
            double failed = 0;
            double rejected = 0;
            double seconds = ROUTE_SECONDS[route] * speeds[instance];
            for (Fault fault : faults) {
                double overlap = fault.overlap(instance, route, at);
                double affected = fault.symptom == Symptom.SLOWS ? 0 : working * overlap * fault.size;
                working -= affected;
                if (fault.symptom == Symptom.FAILS) failed += affected;
                if (fault.symptom == Symptom.REJECTS) rejected += affected;
                if (fault.symptom == Symptom.SLOWS) seconds *= 1 + overlap * (fault.size - 1);
            }
            int succeeded = drawCount(working * (1 - usuallyFailed));
            double noise = StrictMath.hypot(0.05, 0.4 / StrictMath.sqrt(Math.max(1, succeeded)));
            offer("count", instance, route, "200", at, succeeded);
            offer(
                    "sum",
                    instance,
                    route,
                    "200",
                    at,
                    succeeded * seconds * StrictMath.exp(noise * random.nextGaussian()));
            offer("count", instance, route, "403", at, drawCount(rejected));
            offer("count", instance, route, "500", at, drawCount(failed + working * usuallyFailed));
        }
    }

    private void offer(String suffix, int instance, int route, String status, double at, double increase) {
        if (increase == 0 && !status.equals("200")) return;
        SeriesId series = SeriesId.of(
                "http_server_requests_seconds_" + suffix, "i" + instance, Map.of("uri", "/" + route, "status", status));
        store.offer("orders", new Sample.Increase(series, toMillis(at), increase), toMillis(at));
    }

    /** Draws from a Poisson distribution. */
    private int drawCount(double mean) {
        int count = 0;
        for (double at = random.nextExponential(); at < mean; at += random.nextExponential()) count++;
        return count;
    }

    /** Draws a number whose logarithm is uniform, so that small values are well represented. */
    private double drawScale(double low, double high) {
        return low * StrictMath.pow(high / low, random.nextDouble());
    }

    private static long toMillis(double seconds) {
        return RELEASE_MILLIS + (long) (seconds * 1_000);
    }
}
