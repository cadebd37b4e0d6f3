package dev.attune.health.scenarios;

import dev.attune.health.canary.CanaryJudge;
import dev.attune.health.canary.CanaryRule;
import dev.attune.health.guards.CanaryCondition;
import dev.attune.health.guards.GuardMetrics;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.StageAnalysis;
import dev.attune.health.guards.StageReadings;
import dev.attune.health.guards.StageReview;
import dev.attune.health.guards.TrafficHistory;
import dev.attune.health.scenarios.ShopSecond.Flow;
import dev.attune.health.verdict.NewErrors;
import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.health.verdict.Verdict;
import dev.attune.health.work.Conventions;
import dev.attune.health.work.Reference;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.TrafficRecorder;
import dev.attune.model.rollout.Judgement;
import dev.attune.model.signal.Measurement;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Eviction;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/** A guarded stage of a service with several routes, in virtual time. Instance 0 is the canary. Times are seconds from the release. */
final class SimulatedShop {
    private static final long RELEASE_MILLIS = 1_700_000_400_000L;
    private static final int STEP = 10;
    private static final int WORKERS = 200;
    private static final int HISTORY = 600;
    private static final int NEVER = Integer.MAX_VALUE;

    private final SignalStore store = new SignalStore("shop", SignalLimits.DEFAULT);
    private final TreeMap<String, ComparisonSide> sides = new TreeMap<>();
    private final Map<Source, List<SeriesId>> series = new LinkedHashMap<>();
    private final List<Flow> usual = new ArrayList<>();
    private final RouteScenario scenario;
    private final SplittableRandom random;
    private final Size size;
    private final double severity;
    private final int[] phases;
    private List<GuardSpec> guards = List.copyOf(GuardSpec.Http.defaults());
    private int now = -HISTORY;
    private TrafficLog log;
    private TrafficRecorder recorder;
    private Reference reference;
    // Separate, so that gauges change no request.
    private final SplittableRandom gaugeRandom = new SplittableRandom(1);
    private final double[] stuck;
    private Gauges gauges = Gauges.NONE;
    private int reportSeconds = STEP;
    // When each instance got the release, and when it lost it.
    private final int[] gotSeconds;
    private final int[] lostSeconds;
    private int firstGotSeconds;
    private int lastLostSeconds = NEVER;
    private int changedSeconds;
    private TrafficHistory history;
    private final Set<String> down = new TreeSet<>();
    private final Set<String> knownErrors = new TreeSet<>();
    private final Set<String> failedErrors = new TreeSet<>();
    private NewErrors newErrors = new NewErrors(List.of(), List.of(), 0);

    /** @param rate the requests per second and instance */
    record Size(int instances, double rate, int rareRoutes) {}

    /** What the instances report about themselves. */
    enum Gauges {
        NONE,
        OF_OPEN_TELEMETRY,
        OF_THE_STARTER
    }

    private record Source(int instance, String route, int status, boolean isGateway) {}

    SimulatedShop(RouteScenario scenario, Size size, SplittableRandom random) {
        this.scenario = scenario;
        this.size = size;
        this.random = random;
        stuck = new double[size.instances];
        gotSeconds = new int[size.instances];
        lostSeconds = new int[size.instances];
        Arrays.fill(gotSeconds, 1, size.instances, NEVER);
        Arrays.fill(lostSeconds, NEVER);
        severity = random.nextDouble();
        phases = random.ints(size.instances, 0, STEP).toArray();
        for (int i = 0; i < size.instances; i++)
            sides.put("i" + i, i == 0 ? ComparisonSide.CANARY : ComparisonSide.BASELINE);
        usual.add(new Flow("GET /orders", 200, size.rareRoutes == 0 ? 0.67 : 0.47, 0.04));
        usual.add(new Flow("GET /items/{id}", 200, 0.3, 0.08));
        usual.add(new Flow("POST /orders", 200, random.nextDouble(0.01, 0.05), 0.15));
        for (int i = 1; i <= size.rareRoutes; i++)
            usual.add(new Flow("GET /page" + i, 200, 0.05 / i, random.nextDouble(0.005, 0.3)));
        store.want(GuardMetrics.listHttpSelectors(), List.of());
        store.nameRequests(null, Conventions.listShapes(null));
        startLog();
    }

    private void startLog() {
        log = new TrafficLog(Steps.DEFAULT, step());
        recorder = new TrafficRecorder(log);
        store.passRequestsTo(recorder);
    }

    SimulatedShop with(Gauges reported) {
        gauges = reported;
        return this;
    }

    SimulatedShop reportingEvery(int seconds) {
        reportSeconds = seconds;
        return this;
    }

    SimulatedShop withGuards(List<GuardSpec> others) {
        guards = others;
        return this;
    }

    /** Begins the stage with only the totals, as on a leader whose memory is full. */
    void dropEarlierRoutes() {
        while (now < 0) advance();
        store.shrinkTo(0, Eviction.LAST_ROUTES, RELEASE_MILLIS);
        store.compare(sides);
    }

    /** Gives the release to all instances at once, after some seconds of history, and returns the log of its bake time. */
    TrafficLog writeWithoutCanary(int historySeconds) {
        Arrays.fill(gotSeconds, 0);
        now = -historySeconds;
        startLog();
        while (now < 0) advance();
        return log;
    }

    private long step() {
        return Steps.DEFAULT.at(RELEASE_MILLIS + now * 1_000L);
    }

    int seconds() {
        return now;
    }

    /** Continues the stage until it passes, fails or pauses, or until a time. */
    StageReview runUntil(int seconds) {
        while (now < 0) advance();
        TrafficHistory before = analyze().readFleetHistory();
        while (true) {
            advance();
            StageEvidence stage =
                    new StageEvidence(List.of(), new StageEvidence.Canaries(1, 1, 0, 0), List.of(), now * 1_000L, "");
            StageReview review =
                    analyze().review(StageEvaluator.DEFAULT, guards, stage, Map.of(), before, readCondition());
            if (review.stage().verdict() != Verdict.INCONCLUSIVE
                    || review.concern() == Judgement.DOUBTFUL
                    || now >= seconds) return review;
        }
    }

    /** Runs the tests of a protected write until it is decided. */
    CanaryJudge.Decision runProtected() {
        return new SimulatedWrite(this).run();
    }

    /** Runs until the time of a protected write, which {@link #giveTo} then moves. */
    TrafficLog beginProtectedWrite() {
        Arrays.fill(gotSeconds, NEVER);
        firstGotSeconds = NEVER;
        while (now < 0) advance();
        history = analyze().readFleetHistory();
        guards = CanaryJudge.GUARDS;
        reference = log.readReference(step());
        return log;
    }

    /** Makes some instances the canaries, and takes the release from the others. */
    void giveTo(Set<String> canaries) {
        for (int i = 0; i < size.instances; i++) {
            boolean isCanary = canaries.contains("i" + i);
            boolean hadIt = gotSeconds[i] != NEVER && lostSeconds[i] == NEVER;
            if (isCanary && !hadIt) gotSeconds[i] = now;
            if (isCanary || hadIt) lostSeconds[i] = isCanary ? NEVER : now;
            sides.put("i" + i, isCanary ? ComparisonSide.CANARY : ComparisonSide.BASELINE);
        }
        if (canaries.isEmpty()) lastLostSeconds = Math.min(lastLostSeconds, now);
        else if (firstGotSeconds == NEVER || lastLostSeconds != NEVER) {
            firstGotSeconds = now;
            lastLostSeconds = NEVER;
        }
        changedSeconds = now;
        for (StageEvidence.NewError each : newErrors.evidence()) if (each.fails()) failedErrors.add(each.template());
        newErrors = new NewErrors(knownErrors, failedErrors, canaries.size());
    }

    /** Returns what the guards of a protected write say about its present canaries. */
    StageReview review() {
        var evaluator = new StageEvaluator(
                StageEvaluator.DEFAULT.alpha(),
                Steps.DEFAULT.times(CanaryRule.STAGE_STEPS),
                StageEvaluator.DEFAULT.pointsMin());
        StageEvidence stage = new StageEvidence(
                List.of(),
                new StageEvidence.Canaries(1, 1, 0, 0),
                newErrors.evidence(),
                (now - changedSeconds) * 1_000L,
                "");
        return analyze().review(evaluator, guards, stage, Map.of(), history, readCondition());
    }

    int countInstances() {
        return size.instances;
    }

    boolean isUp(String instance) {
        return !down.contains(instance);
    }

    private StageAnalysis analyze() {
        return new StageAnalysis(
                store,
                new ConnectedInstances(sides),
                new StageReadings.Change(RELEASE_MILLIS, RELEASE_MILLIS + changedSeconds * 1_000L),
                Disturbances.NONE,
                RELEASE_MILLIS + now * 1_000L);
    }

    private CanaryCondition readCondition() {
        Set<String> canaries = new TreeSet<>(sides.keySet());
        canaries.removeIf(each -> sides.get(each) != ComparisonSide.CANARY);
        return CanaryCondition.read(log, reference, canaries, reference.step() + changedSeconds / STEP);
    }

    void advance() {
        if (now == 0) reference = log.readReference(step());
        for (int i = 0; i < size.instances; i++) {
            int wait = Math.floorMod(phases[i] * reportSeconds / STEP - now, reportSeconds);
            if (wait < STEP) report(i, now + wait);
        }
        now += STEP;
        log.advanceTo(step());
    }

    private void report(int instance, int at) {
        Map<Source, double[]> totals = new LinkedHashMap<>();
        series.keySet().stream()
                .filter(each -> each.instance == instance)
                .forEach(each -> totals.put(each, new double[2]));
        boolean isReady = true;
        for (int time = at - reportSeconds; time < at; time++) {
            ShopSecond second = new ShopSecond(
                    instance,
                    time,
                    new ShopSecond.Exposure(
                            time >= gotSeconds[instance] && time < lostSeconds[instance]
                                    ? time - gotSeconds[instance]
                                    : -1,
                            time >= firstGotSeconds && time < lastLostSeconds ? time - firstGotSeconds : -1),
                    severity,
                    usual);
            scenario.effect().accept(second);
            noteState("i" + instance, second);
            for (String each : second.errors) logError(each, instance, time);
            isReady = second.isReady;
            stuck[instance] = second.hanging == 0 ? 0 : Math.min(WORKERS, stuck[instance] + second.hanging * size.rate);
            for (Flow flow : second.flows) {
                // Arrivals are a Poisson process, and half of a duration is exponentially distributed.
                for (double due = random.nextExponential();
                        due < flow.load() * size.rate;
                        due += random.nextExponential()) {
                    double[] total = totals.computeIfAbsent(
                            new Source(instance, flow.route(), flow.status(), second.isGateway), none -> new double[2]);
                    total[0]++;
                    if (flow.status() >= 500) logError("exception in " + flow.route(), instance, time);
                    total[1] += flow.seconds() * (1 + random.nextExponential()) / 2;
                }
            }
        }
        if (down.contains("i" + instance)) return;
        long millis = RELEASE_MILLIS + at * 1_000L;
        log.noteReport("i" + instance, millis);
        double noise = StrictMath.exp(0.05 * random.nextGaussian());
        Map<SeriesId, Double> increases = new LinkedHashMap<>();
        totals.forEach((source, total) -> {
            List<SeriesId> ids = series.computeIfAbsent(source, SimulatedShop::listSeries);
            for (int i = 0; i < ids.size(); i++)
                increases.merge(ids.get(i), i % 2 == 0 ? total[0] : total[1] * noise, Double::sum);
        });
        increases.forEach((id, increase) -> store.offer("shop", new Sample.Increase(id, millis, increase), millis));
        reportGauges(
                instance, totals.values().stream().mapToDouble(each -> each[1]).sum() / reportSeconds, isReady);
    }

    private void noteState(String instance, ShopSecond second) {
        if (second.isUp) down.remove(instance);
        else down.add(instance);
    }

    /** @param busy the mean number of requests in progress that end */
    private void reportGauges(int instance, double busy, boolean isReady) {
        if (gauges == Gauges.NONE) return;
        double inProgress = Math.floor(stuck[instance]);
        for (double due = gaugeRandom.nextExponential(); due < busy; due += gaugeRandom.nextExponential()) inProgress++;
        recorder.readGauges(
                "i" + instance,
                gauges == Gauges.OF_OPEN_TELEMETRY
                        ? List.of(measure("http_server_active_requests", inProgress))
                        : List.of(
                                measure("attune_requests_in_progress", inProgress),
                                measure("attune_instance_ready", isReady ? 1 : 0)));
    }

    private static Measurement measure(String gauge, double value) {
        return Measurement.now(gauge, Map.of(), Measurement.Gauge.of(value));
    }

    private void logError(String template, int instance, int time) {
        if (now < 0) knownErrors.add(template);
        String id = "i" + instance;
        newErrors.add(template, id, sides.get(id), Steps.DEFAULT.at(RELEASE_MILLIS + time * 1_000L));
    }

    /** Returns the counts and sums of a source, alternately. */
    private static List<SeriesId> listSeries(Source source) {
        String[] route = source.route.split(" ", 2);
        String status = switch (source.status) {
            case ShopSecond.ABANDONED -> "UNKNOWN";
            case ShopSecond.ABANDONED_IN_BOOT_2, ShopSecond.BROKEN_STREAM -> "200";
            default -> String.valueOf(source.status);
        };
        String exception = switch (source.status) {
            case ShopSecond.ABANDONED_IN_BOOT_2 -> "CancelledServerWebExchangeException";
            case ShopSecond.BROKEN_STREAM -> "IllegalStateException";
            default -> "none";
        };
        String id = "i" + source.instance;
        Map<String, String> labels = Map.of(
                "method",
                route[0],
                "uri",
                source.isGateway ? "UNKNOWN" : route[1],
                "status",
                status,
                "exception",
                exception);
        List<SeriesId> ids = new ArrayList<>();
        for (String suffix : List.of("count", "sum"))
            ids.add(SeriesId.of("http_server_requests_seconds_" + suffix, id, labels));
        if (!source.isGateway || !route[1].matches("/[a-z].*") || source.status == ShopSecond.ABANDONED) return ids;
        for (String suffix : List.of("count", "sum"))
            ids.add(SeriesId.of(
                    "spring_cloud_gateway_requests_seconds_" + suffix,
                    id,
                    Map.of("routeId", source.route, "httpStatusCode", status)));
        return ids;
    }
}
