package dev.attune.autopilot.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.rollouts.StageAssessment;
import dev.attune.autopilot.imports.ScrapeSetup;
import dev.attune.autopilot.imports.ScrapedFleet;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.health.canary.CanaryJudge;
import dev.attune.http.Json;
import dev.attune.model.config.Coordinate;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.CohortOrder;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.signals.series.Steps;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first test of a protected write, judged only from Prometheus. */
final class ImportedStageTest {
    private static final int RUNS = Integer.getInteger("attune.runs", 1);

    /** Changes the fleet in each second of the stage. */
    private interface Script {
        void run(ScrapedFleet fleet, ScrapedFleet.Pod canary, int second);
    }

    private record Outcome(VerdictRecord verdict, StageAssessment evidence, int seconds) {}

    private static Outcome write(int scrapeSeconds, long seed, Script script) throws IOException {
        return write(ScrapeSetup.PLAIN, scrapeSeconds, seed, script);
    }

    private static Outcome write(ScrapeSetup setup, int scrapeSeconds, long seed, Script script) throws IOException {
        try (ScrapedFleet fleet = new ScrapedFleet(setup, scrapeSeconds, seed)) {
            fleet.prepare();
            Set<String> matched = fleet.store
                    .readCoverage(ScrapedFleet.BILLING, fleet.nowMillis())
                    .matched();
            assertThat(matched).hasSizeGreaterThanOrEqualTo(3);
            ToLongFunction<ScrapedFleet.Pod> place =
                    each -> CohortOrder.of("prod", seed + 1, new InstanceRef("billing", each.id));
            ScrapedFleet.Pod canary = fleet.pods.stream()
                    .filter(each -> matched.contains(each.id))
                    .min(Comparator.comparingLong(place))
                    .orElseThrow();
            TreeMap<InstanceRef, Target> targets = new TreeMap<>();
            for (ScrapedFleet.Pod each : fleet.pods) {
                if (place.applyAsLong(each) < place.applyAsLong(canary)) continue;
                InstanceState state = each == canary ? InstanceState.APPLIED : InstanceState.OFFERED;
                targets.put(new InstanceRef("billing", each.id), new Target(new InstanceProgress(state, "", 2, 0), 1));
            }
            Strategy stage =
                    new Strategy.Progressive(List.of(Stage.count(1, 90_000, true)), Strategy.Tolerance.NONE, 1, 1, 1);
            FileMove move = new FileMove(new Coordinate("prod", "billing", "default", "a.yaml"), 1, 2);
            RolloutPlan plan = new RolloutPlan(List.of(move), stage, "ana", "", "", 20_000);
            RolloutRecord record = RolloutRecord.created(seed + 1, plan, Phase.PENDING, fleet.nowMillis())
                    .movedToStage(0, place.applyAsLong(canary), "", fleet.nowMillis());
            StageWatch watch = new StageWatch(fleet.store, CanaryJudge.GUARDS, new RolloutTimes(Steps.DEFAULT));
            watch.protect(DeliveryDefaults.DEFAULT);
            for (int second = 0; second < 400; second++) {
                script.run(fleet, canary, second);
                StageWatch.Finding found = watch.check(new Rollout(record, 1, targets), fleet.nowMillis())
                        .orElse(null);
                if (found != null && found.verdict().judgement() != Judgement.WAITING)
                    return new Outcome(
                            found.verdict(),
                            Json.readLeniently(Json.tree(found.evidence()), StageAssessment.class),
                            second);
                fleet.pass(1);
            }
            throw new AssertionError("no verdict");
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "UNREADABLE.*|PROBES.*|.*500|PLAIN")
    @Tag("full")
    void everySetup_stopsHarm_andPassesAGoodWrite(ScrapeSetup setup) throws IOException {
        for (int seed = 0; seed < RUNS; seed++) {
            assertThat(write(setup, 15, seed, (fleet, canary, second) -> canary.fails = true))
                    .matches(each -> each.verdict.judgement() == Judgement.DOUBT, "fails");
            assertThat(write(setup, 15, seed, (fleet, canary, second) -> {}))
                    .matches(each -> each.verdict.judgement() == Judgement.PASSED, "passes");
        }
    }

    @ParameterizedTest
    @Tag("full")
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = ".*500")
    @OnlyInLongRun
    void largeFleet_isJudged(ScrapeSetup setup) throws IOException {
        everySetup_stopsHarm_andPassesAGoodWrite(setup);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "UNREADABLE.*|PROBES.*")
    void probesOrUnreadableWork_areNotJudged(ScrapeSetup setup) throws IOException {
        VerdictRecord verdict = write(setup, 15, 0, (fleet, canary, second) -> canary.fails = true).verdict;

        assertThat(verdict.judgement()).as("%s", verdict).isEqualTo(Judgement.NOT_JUDGED);
        assertThat(verdict.reason())
                .endsWith(setup.name().startsWith("PROBES") ? "no recent HTTP requests" : "failures are invisible");
    }

    @Test
    void lateSamplesFromBeforeTheWrite_doNotPassIt() throws IOException {
        Outcome outcome =
                write(ScrapeSetup.LATE_BY_60_SECONDS, 15, 0, (fleet, canary, second) -> canary.fails = second >= 45);

        assertThat(outcome.verdict.judgement()).as("%s", outcome).isEqualTo(Judgement.DOUBT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void delayThatBeginsInTheTest_causesNoWrongVerdict(boolean fails) throws IOException {
        for (int seed = 0; seed < RUNS; seed++) {
            Outcome outcome = write(15, seed, (fleet, canary, second) -> {
                fleet.delaySeconds = 60;
                canary.fails = fails;
            });
            assertThat(outcome.verdict.judgement())
                    .as("%s", outcome)
                    .matches(fails ? Judgement::fails : Judgement::passes);
        }
    }

    @ParameterizedTest
    @CsvSource({"15,60", "30,90", "60,150"})
    void failingCanary_failsItsTest(int scrapeSeconds, int secondsMax) throws IOException {
        for (int seed = 0; seed < RUNS; seed++) {
            Outcome outcome = write(scrapeSeconds, seed, (fleet, canary, second) -> canary.fails = true);
            assertThat(outcome.verdict.judgement()).as("%s", outcome).isEqualTo(Judgement.DOUBT);
            assertThat(outcome.seconds).isLessThanOrEqualTo(secondsMax);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 30, 60})
    void slowOrHangingCanary_failsItsTest(int scrapeSeconds) throws IOException {
        for (int seed = 0; seed < RUNS; seed++)
            for (Script harm : List.<Script>of(
                    (fleet, canary, second) -> canary.seconds = 2, (fleet, canary, second) -> canary.hangs = true)) {
                Outcome outcome = write(scrapeSeconds, seed, harm);
                assertThat(outcome.verdict.judgement()).as("%s", outcome).isEqualTo(Judgement.DOUBT);
            }
    }

    @ParameterizedTest
    @CsvSource({"15,100", "30,130", "60,190"})
    void goodWrite_isReleased(int scrapeSeconds, int secondsMax) throws IOException {
        for (int seed = 0; seed < RUNS; seed++) {
            Outcome outcome = write(scrapeSeconds, seed, (fleet, canary, second) -> {});
            assertThat(outcome.verdict.judgement()).as("%s", outcome).isEqualTo(Judgement.PASSED);
            assertThat(outcome.evidence.applications().getFirst().gap()).isNull();
            assertThat(outcome.seconds).isLessThanOrEqualTo(secondsMax);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 60})
    void prometheusThatGoesAway_stopsTheWrite(int scrapeSeconds) throws IOException {
        for (int seed = 0; seed < RUNS; seed++) {
            Outcome outcome = write(scrapeSeconds, seed, (fleet, canary, second) -> fleet.isDown = second >= 30);
            assertThat(outcome.verdict.judgement()).as("%s", outcome).isEqualTo(Judgement.UNTESTED);
            assertThat(outcome.verdict.reason())
                    .contains("billing cannot be judged at present: Prometheus refused the query with status 503");
            assertThat(outcome.evidence.applications().getFirst().gap()).startsWith("Prometheus refused the query");
        }
    }

    @ParameterizedTest
    @CsvSource({"15,false", "15,true", "60,false", "60,true"})
    void prometheusThatReturns_judgesTheRest(int scrapeSeconds, boolean fails) throws IOException {
        for (int seed = 0; seed < RUNS; seed++) {
            Outcome outcome = write(scrapeSeconds, seed, (fleet, canary, second) -> {
                fleet.isDown = second >= 10 && second < 100;
                canary.fails = fails && second >= 10;
            });
            assertThat(outcome.verdict.judgement())
                    .as("%s", outcome)
                    .matches(fails ? Judgement::fails : Judgement::passes);
        }
    }
}
