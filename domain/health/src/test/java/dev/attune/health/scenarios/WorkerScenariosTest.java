package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.bake.Bake;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.health.bake.IncidentRule;
import dev.attune.health.canary.CanaryJudge;
import dev.attune.health.canary.Visibility;
import dev.attune.health.scenarios.WorkerLoad.Event;
import dev.attune.health.scenarios.WorkerLoad.Library;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Runs both judges on consumers, RPC services and jobs. {@code -Dattune.runs=1000} sets the number of seeds. */
final class WorkerScenariosTest {
    private static final int RUNS = Integer.getInteger("attune.runs", 80);
    private static final int HISTORY = 660;
    private static final int HOUR = 3_700;

    private static WorkerLoad drawLoad(int seed) {
        int libraries = Library.values().length;
        return new WorkerLoad(
                Library.values()[seed % libraries],
                Event.values()[seed / libraries % Event.values().length],
                new SplittableRandom(seed).split());
    }

    private static SimulatedWorker start(WorkerLoad load, int seed) {
        return new SimulatedWorker(load.instances, load::run, seed % 7 == 0, HISTORY);
    }

    @Test
    void harmlessWritesAreRarelyRolledBackOrReported() {
        List<String> alarms = new ArrayList<>();
        int unjudged = 0;
        for (int seed = 0; seed < RUNS; seed++) {
            WorkerLoad load = drawLoad(seed);
            CanaryJudge.Decision stage = start(load, seed).runProtected(load.findConsumer(), false);
            SimulatedWorker unprotected = start(drawLoad(seed), seed);
            BakeVerdict baked = unprotected.runBake(unprotected.release(false));
            if (stage.result() == CanaryJudge.Result.DOUBT) alarms.add(seed + ", " + load + ": " + stage);
            else if (baked.result() == BakeVerdict.Result.WORSE) alarms.add(seed + ", " + load + ": " + baked);
            else if (stage.result() != CanaryJudge.Result.PASSED || baked.result() != BakeVerdict.Result.NO_HARM_SEEN)
                unjudged++;
        }
        System.out.println(
                RUNS + " harmless writes: " + unjudged + " not judged, " + alarms.size() + " alarms " + alarms);
        assertThat(alarms).hasSizeLessThanOrEqualTo(RUNS / 100);
        assertThat(unjudged).isLessThanOrEqualTo(RUNS / 10);
    }

    @Test
    void aWriteThatFailsAllWorkLeavesTheCanaryWithinTwoMinutes() {
        List<String> misses = new ArrayList<>();
        for (int seed = 0; seed < RUNS; seed++) {
            WorkerLoad load = drawLoad(seed).keepBusy();
            SimulatedWorker worker = start(load, seed);
            CanaryJudge.Decision stage = worker.runProtected(load.findConsumer(), true);
            if (stage.result() != CanaryJudge.Result.DOUBT || worker.seconds() > 120)
                misses.add(seed + ", " + load + ": " + stage + " after " + worker.seconds() + " s\n");
        }
        assertThat(misses).isEmpty();
    }

    @Test
    void withoutProtectionItIsNamedWithin90Seconds() {
        List<String> misses = new ArrayList<>();
        for (int seed = 0; seed < RUNS; seed++) {
            WorkerLoad load = drawLoad(seed).keepBusy();
            SimulatedWorker worker = start(load, seed);
            BakeVerdict baked = worker.runBake(worker.release(true));
            if (baked.result() != BakeVerdict.Result.WORSE || worker.seconds() > 90)
                misses.add(seed + ", " + load + ": " + baked + " after " + worker.seconds() + " s\n");
        }
        assertThat(misses).isEmpty();
    }

    /** Two of three instances consume a busy topic and a quiet one. A harmful value fails the quiet one. */
    private static SimulatedWorker.Load consumeUntil(int end) {
        return (time, isBroken, timers) -> {
            for (int i = 0; i < 2; i++) {
                timers.record(
                        i, "spring_kafka_listener_seconds", Map.of("name", "clicks-0", "result", "success"), 500, 1);
                Map<String, String> labels =
                        Map.of("name", "invoices-" + i, "result", isBroken[i] ? "failure" : "success");
                if (time < end) timers.record(i, "spring_kafka_listener_seconds", labels, 1, 0.1);
            }
        };
    }

    private static SimulatedWorker startConsumers(boolean servesRequests, int historySeconds) {
        return new SimulatedWorker(3, consumeUntil(Integer.MAX_VALUE), servesRequests, historySeconds);
    }

    @Test
    void neitherRequestsNorAnotherListenerHideAFailingListener() {
        assertThat(startConsumers(true, HISTORY).runProtected(0, true).reason())
                .contains("60 of 60 messages of the listener invoices failed");

        SimulatedWorker worker = startConsumers(true, HISTORY);
        Bake bake = worker.release(true);
        assertThat(worker.runBake(bake).detail())
                .isEqualTo("120 of 120 messages of the listener invoices failed (before: 0%)");
        assertThat(bake.chooseUndo().write()).isPresent();
        assertThat(IncidentRule.find(worker.log())).isPresent();

        worker.repair();
        for (int i = 0; i < 8; i++) worker.check(bake);
        assertThat(bake.finding()).isEmpty();
    }

    @Test
    void noHarmSeenNamesEachKindOfWork() {
        SimulatedWorker worker = startConsumers(true, HOUR);

        assertThat(worker.runBake(worker.release(false)).detail())
                .isEqualTo(
                        "45000 requests, 0% 5xx, 40 ms (before: 0% 5xx, 40 ms); 300600 messages, 0% failed (before: 0%)"
                                + "; no log arrived, so new errors were not checked");
    }

    @Test
    void aConsumerWithoutAPartitionIsNoCanary() {
        SimulatedWorker worker = startConsumers(true, HISTORY);

        assertThat(worker.log().listWorking()).containsExactly("i0", "i1");
        assertThat(Visibility.of(startConsumers(false, HISTORY).log())).isEqualTo(Visibility.CANARY);
    }

    @Test
    void idleListenersMakeNoStageWait() {
        SimulatedWorker withListeners = startConsumers(true, HISTORY);
        SimulatedWorker without = new SimulatedWorker(3, (time, isBroken, timers) -> {}, true, HISTORY);

        assertThat(withListeners.runProtected(2, false)).isEqualTo(without.runProtected(2, false));
        assertThat(withListeners.seconds()).isEqualTo(without.seconds());
        assertThat(startConsumers(false, HISTORY).runProtected(2, false).result())
                .isNotEqualTo(CanaryJudge.Result.PASSED);
    }

    @Test
    void aWorkerThatReportsOnlyItsLogGetsACanaryFor90Seconds() {
        SimulatedWorker worker = new SimulatedWorker(3, (time, isBroken, timers) -> {}, false, HISTORY);
        assertThat(Visibility.of(worker.log())).isEqualTo(Visibility.NO_REQUESTS);
        worker.log().noteLog();
        assertThat(Visibility.of(worker.log())).isEqualTo(Visibility.CANARY);

        assertThat(worker.runProtected(0, false).result()).isEqualTo(CanaryJudge.Result.PASSED);
        assertThat(worker.seconds()).isEqualTo(90);

        worker.logNewError();
        assertThat(worker.runProtected(0, false).result()).isEqualTo(CanaryJudge.Result.DOUBT);
    }

    @Test
    void aQuietCanaryThatSucceedsPasses() {
        Map<String, String> labels = Map.of("code_function", "poll", "outcome", "SUCCESS");
        SimulatedWorker.Load job =
                (time, isBroken, timers) -> timers.record(0, "tasks_scheduled_execution_seconds", labels, 1, 0.1);

        assertThat(new SimulatedWorker(2, job, false, HISTORY)
                        .runProtected(0, false)
                        .result())
                .isEqualTo(CanaryJudge.Result.PASSED);
    }

    @Test
    void aSteadyListenerThatStopsIsReportedButNotUndone() {
        SimulatedWorker worker = new SimulatedWorker(3, consumeUntil(0), true, HOUR);
        Bake bake = worker.release(false);

        assertThat(worker.runBake(bake).detail())
                .isEqualTo("the messages of the listener invoices have stopped: none instead of about 240");
        assertThat(bake.chooseUndo().write()).isEmpty();
        assertThat(IncidentRule.find(worker.log())).isEmpty();
    }

    @Test
    void aBacklogThatEndsIsNoHarm() {
        SimulatedWorker worker = new SimulatedWorker(3, consumeUntil(0), true, HISTORY);

        assertThat(worker.runBake(worker.release(false)).result()).isEqualTo(BakeVerdict.Result.NO_HARM_SEEN);
    }
}
