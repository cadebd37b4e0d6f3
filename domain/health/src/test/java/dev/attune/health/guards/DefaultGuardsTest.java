package dev.attune.health.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.health.verdict.StageVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Quality;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.statistic.Moments;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Releases under the default guards in virtual time: three unequal instances with random requests, one of them a canary. */
@Tag("full")
class DefaultGuardsTest {
    private static final List<GuardSpec> GUARDS = List.copyOf(GuardSpec.Http.defaults());
    private static final long START = 1_700_000_400_000L;
    private static final long STEP = 10_000;
    private static final int STEPS_MAX = 60;

    private enum Effect {
        NONE,
        ERRORS,
        SLOWER,
        HANGING,
        FORBIDDEN,
        PARTLY_FORBIDDEN,
        FAILING
    }

    /** The first release of an application and a release under a new leader have no history. */
    enum Situation {
        WITH_HISTORY,
        WITHOUT_HISTORY,
        WITHOUT_BASELINE,
        OPEN_TELEMETRY,
        WITHOUT_BUCKETS
    }

    private static final List<Effect> OUTAGES =
            List.of(Effect.FORBIDDEN, Effect.PARTLY_FORBIDDEN, Effect.HANGING, Effect.FAILING, Effect.ERRORS);

    private record Ending(StageVerdict verdict, double seconds) {}

    @ParameterizedTest
    @EnumSource
    void harmfulReleases_areRolledBack_mostWithinAMinute(Situation situation) {
        Map.of(
                        Effect.ERRORS,
                        "errors",
                        Effect.SLOWER,
                        "latency",
                        Effect.HANGING,
                        "throughput",
                        Effect.FORBIDDEN,
                        "throughput",
                        Effect.PARTLY_FORBIDDEN,
                        "throughput")
                .forEach((effect, guard) -> {
                    List<Ending> endings = IntStream.range(0, 9)
                            .mapToObj(seed -> new Fleet(situation, seed).release(effect))
                            .toList();

                    assertThat(endings)
                            .as("%s, seeds 0 to 8", effect)
                            .allMatch(each -> each.verdict.verdict().rollsBack()
                                    && each.verdict.reason().startsWith(guard));
                    if (effect != Effect.SLOWER || situation != Situation.WITHOUT_HISTORY)
                        assertThat(Moments.median(endings.stream()
                                        .mapToDouble(Ending::seconds)
                                        .toArray()))
                                .as("%s", effect)
                                .isLessThan(60);
                });
    }

    @ParameterizedTest
    @EnumSource
    void harmlessReleases_pass(Situation situation) {
        for (int seed = 0; seed < 50; seed++) {
            StageVerdict verdict = new Fleet(situation, seed).release(Effect.NONE).verdict;

            assertThat(verdict.verdict()).as("seed %d: %s", seed, verdict).isEqualTo(Verdict.OK);
            assertThat(verdict.tiles())
                    .hasSize(3)
                    .noneMatch(tile -> tile.reason().contains("-0%"));
        }
    }

    @Test
    void aPolicysChangeToAllInstances_isComparedWithAShortHistory() {
        for (Effect effect : Effect.values()) {
            Fleet fleet = new Fleet(Situation.WITHOUT_BASELINE, 1);
            for (int step = -12; step < 12; step++) fleet.report(START + step * STEP, step < 0 ? Effect.NONE : effect);
            SignalQuery query = new SignalQuery(
                    fleet.store, new ConnectedInstances(fleet.sides), Quality.DEFAULT, START + 12 * STEP);
            List<GuardVerdict> verdicts = new ImmediateChangeEvaluator(query, Facts.NONE, START).evaluate(GUARDS);

            if (effect == Effect.NONE) assertThat(verdicts).hasSize(3).allMatch(each -> each.verdict() == Verdict.OK);
            else
                assertThat(verdicts)
                        .as("%s", effect)
                        .anyMatch(each -> each.verdict().rollsBack());
        }
    }

    @Test
    void instancesThatReportOnceAMinute_areNotTakenForHanging() {
        for (int seed = 0; seed < 5; seed++) {
            Fleet fleet = new Fleet(Situation.OPEN_TELEMETRY, seed);
            fleet.stepsPerReport = 6;

            assertThat(fleet.release(Effect.NONE).verdict.verdict())
                    .as("seed %d", seed)
                    .isEqualTo(Verdict.OK);
        }
    }

    @Test
    void aRareSlowRoute_doesNotHideASlowerMainRoute_andUsual4xxResponsesFailNothing() {
        for (int seed = 0; seed < 10; seed++) {
            for (Effect effect : List.of(Effect.NONE, Effect.SLOWER)) {
                Fleet fleet = new Fleet(Situation.WITH_HISTORY, seed);
                fleet.hasSlowRoute = true;
                fleet.usuallyForbidden = 0.1;

                Ending ending = fleet.release(effect);

                assertThat(ending.verdict.verdict())
                        .as("seed %d: %s", seed, ending)
                        .isEqualTo(effect == Effect.NONE ? Verdict.OK : Verdict.REGRESSION);
                assertThat(ending.seconds).as("seed %d", seed).isLessThan(120);
            }
        }
    }

    @Test
    void baselineThatWasSlowBefore_failsNoHarmlessRelease_andHidesNoHarmfulOne() {
        for (Effect effect : List.of(Effect.NONE, Effect.SLOWER)) {
            Fleet fleet = new Fleet(Situation.WITH_HISTORY, 1);
            fleet.hadSlowBaseline = true;
            assertThat(fleet.release(effect).verdict.verdict())
                    .isEqualTo(effect == Effect.NONE ? Verdict.OK : Verdict.REGRESSION);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"WITH_HISTORY", "WITHOUT_HISTORY", "WITHOUT_BASELINE"})
    void aRepair_passes_unlessItFailsInAnotherWay(Situation situation) {
        for (Effect outage : OUTAGES) {
            Fleet repaired = new Fleet(situation, outage.ordinal());
            repaired.outage = outage;
            Fleet stillBroken = new Fleet(situation, outage.ordinal());
            stillBroken.outage = outage;

            StageVerdict verdict = repaired.release(Effect.NONE).verdict;

            assertThat(verdict.verdict()).as("%s: %s", outage, verdict).isEqualTo(Verdict.OK);
            if (outage != Effect.HANGING)
                assertThat(stillBroken.release(Effect.HANGING).verdict.verdict())
                        .as("%s", outage)
                        .isNotEqualTo(Verdict.OK);
        }
    }

    @Test
    void whileTheBaselineIsReplaced_harmIsRolledBack_andHarmlessReleasesAndRepairsPass() {
        List<Effect> harms =
                List.of(Effect.ERRORS, Effect.SLOWER, Effect.HANGING, Effect.FORBIDDEN, Effect.PARTLY_FORBIDDEN);
        for (String kind : List.of("harmful", "harmless", "repair")) {
            List<Ending> right = IntStream.range(0, 50)
                    .mapToObj(seed -> {
                        Fleet fleet = new Fleet(Situation.WITH_HISTORY, seed);
                        fleet.scales = true;
                        fleet.attempts = 300 + fleet.random.nextInt(1_700);
                        if (kind.equals("repair")) fleet.outage = OUTAGES.get(seed % OUTAGES.size());
                        return fleet.release(kind.equals("harmful") ? harms.get(seed % harms.size()) : Effect.NONE);
                    })
                    .filter(each -> kind.equals("harmful")
                            ? each.verdict.verdict().rollsBack()
                            : each.verdict.verdict() == Verdict.OK)
                    .toList();
            assertThat(right).as(kind).hasSizeGreaterThanOrEqualTo(49);
        }
    }

    private static final class Fleet {
        private final SignalStore store = new SignalStore("orders", SignalLimits.DEFAULT);
        private final TreeMap<String, ComparisonSide> sides = new TreeMap<>();
        private final Map<String, Double> speeds = new TreeMap<>();
        private final Situation situation;
        private final Random random;
        private int stepsPerReport = 1;
        private double usuallyForbidden;
        private boolean hasSlowRoute;
        private boolean scales;
        private Effect outage = Effect.NONE;
        private int attempts = 500;
        private boolean hadSlowBaseline;

        Fleet(Situation situation, long seed) {
            this.situation = situation;
            this.random = new Random(new SplittableRandom(seed).nextLong());
            store.want(HttpMetrics.selectors(), List.of());
            for (String id : List.of("a", "b", "c")) {
                sides.put(
                        id,
                        id.equals("a") || situation == Situation.WITHOUT_BASELINE
                                ? ComparisonSide.CANARY
                                : ComparisonSide.BASELINE);
                speeds.put(id, 0.95 + 0.1 * random.nextDouble());
            }
        }

        Ending release(Effect effect) {
            long changed = START - STEP / 2;
            if (situation != Situation.WITHOUT_HISTORY)
                for (long at = START - 20 * STEP; at < START; at += STEP) report(at, Effect.NONE);
            for (long now = START; ; now += STEP) {
                if (scales && now == START + 2 * STEP) speeds.remove("c");
                if (scales && now == START + 4 * STEP) {
                    sides.remove("c");
                    sides.put("d", ComparisonSide.BASELINE);
                    speeds.put("d", 1.1);
                }
                ConnectedInstances fleet = new ConnectedInstances(sides);
                int canaries = fleet.on(ComparisonSide.CANARY).size();
                report(now, effect);
                StageEvidence stage = new StageEvidence(
                        List.of(), new StageEvidence.Canaries(canaries, canaries, 0, 0), List.of(), now - changed, "");
                StageVerdict verdict = new StageAnalysis(
                                store, fleet, new StageReadings.Change(changed, changed), Disturbances.NONE, now)
                        .evaluate(new StageEvaluator(0.01, 60_000, 12), GUARDS, stage, Map.of());
                if (verdict.verdict() != Verdict.INCONCLUSIVE || now == START + STEPS_MAX * STEP)
                    return new Ending(verdict, (now - changed) / 1_000.0);
            }
        }

        private void report(long at, Effect onCanaries) {
            speeds.forEach((id, speed) -> {
                if ((at / STEP + 2L * id.charAt(0)) % stepsPerReport != 0) return;
                Effect effect = sides.get(id) == ComparisonSide.CANARY && at >= START ? onCanaries : outage;
                long requests = effect == Effect.HANGING
                        ? 0
                        : random.doubles(attempts).filter(each -> each < 0.1).count();
                long failed = random.doubles(requests)
                        .filter(each -> each < (effect == Effect.FAILING ? 1 : effect == Effect.ERRORS ? 0.2 : 0.002))
                        .count();
                double seconds = 0.2
                        * speed
                        * (effect == Effect.SLOWER ? 1.5 : 1)
                        * StrictMath.exp(0.05 * random.nextGaussian());
                // The first requests of a process are slow.
                if (at == START - 15 * STEP) seconds *= 10;
                if (hadSlowBaseline && at < START && sides.get(id) == ComparisonSide.BASELINE) seconds *= 4;
                double forbidding =
                        effect == Effect.FORBIDDEN ? 1 : effect == Effect.PARTLY_FORBIDDEN ? 0.35 : usuallyForbidden;
                long forbidden = forbidding == 0
                        ? 0
                        : random.doubles(requests - failed)
                                .filter(each -> each < forbidding)
                                .count();
                offer(id, at, "/orders", "200", requests - failed - forbidden, seconds);
                if (forbidding > 0) offer(id, at, "/orders", "403", forbidden, seconds / 50);
                if (hasSlowRoute)
                    offer(
                            id,
                            at,
                            "/report",
                            "200",
                            random.doubles(requests).filter(each -> each < 0.06).count(),
                            3);
                offer(id, at, "/actuator/health", "200", 20, 0.001);
                if (failed > 0) offer(id, at, "/orders", "500", failed, seconds);
            });
        }

        private void offer(String id, long at, String route, String status, long count, double seconds) {
            boolean spring = situation != Situation.OPEN_TELEMETRY;
            String metric = spring ? "http_server_requests_seconds" : "http_server_request_duration_seconds";
            TreeMap<String, String> labels = new TreeMap<>(
                    spring
                            ? Map.of("uri", route, "status", status)
                            : Map.of("http_route", route, "http_response_status_code", status));
            List<Sample> samples = situation == Situation.WITHOUT_BUCKETS
                    ? List.of(
                            new Sample.Increase(new SeriesId(metric + "_count", id, labels), at, (double) count),
                            new Sample.Increase(new SeriesId(metric + "_sum", id, labels), at, count * seconds))
                    : List.of(new Sample.Distribution(
                            new SeriesId(metric, id, labels),
                            at,
                            new double[] {seconds},
                            new double[] {(double) count},
                            false));
            samples.forEach(each -> store.offer("orders", each, at));
        }
    }
}
