package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.bake.Bake;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.health.bake.IncidentRule;
import dev.attune.health.canary.CanaryJudge.Decision;
import dev.attune.health.guards.CanaryCondition;
import dev.attune.health.work.Reference;
import dev.attune.model.rollout.Judgement;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Three instances whose requests always succeed, whatever becomes of their calls to other services. The first is the canary. */
final class OutgoingCallsTest {
    private static final int INSTANCES = 3;
    private static final int HISTORY_SECONDS = 720;
    private static final int SEEDS = 3;

    /** One second of one instance. */
    private record Second(int instance, int time, boolean hasValue, Random random, WorkerLoad.Timers timers) {
        void call(String host, String status, double rate) {
            record("http_client_requests_seconds", Map.of("client_name", host, "status", status), rate);
        }

        void callCards(double rate, double failingShare) {
            call("cards", "200", rate * (1 - failingShare));
            call("cards", "CLIENT_ERROR", rate * failingShare);
        }

        void consume(double rate, String result) {
            record("spring_kafka_listener_seconds", Map.of("name", "invoices", "result", result), rate);
        }

        private void record(String timer, Map<String, String> labels, double rate) {
            int count = 0;
            for (double wait = random.nextExponential(); wait < rate; wait += random.nextExponential()) count++;
            timers.record(instance, timer, labels, count, 0.01 * count);
        }
    }

    private interface Calls {
        void make(Second second);
    }

    private static SimulatedWorker start(Calls calls, int seed) {
        Random random = new Random(seed);
        SimulatedWorker.Load load = (time, hasValue, timers) -> {
            for (int i = 0; i < INSTANCES; i++) calls.make(new Second(i, time, hasValue[i], random, timers));
        };
        return new SimulatedWorker(INSTANCES, load, true, HISTORY_SECONDS);
    }

    private static Arguments row(String name, Calls calls) {
        return Arguments.of(name, calls);
    }

    static Stream<Arguments> harmful() {
        return Stream.of(
                row("calls to cards failed", x -> x.callCards(0.4, x.hasValue ? 1 : 0)),
                row("calls to cards failed", x -> x.callCards(5, x.hasValue ? 0.4 : 0.03)),
                row("calls to cards were refused", x -> x.call("cards", x.hasValue ? "401" : "200", 1)),
                row("calls to crads failed", x -> {
                    x.call("stock", "200", 50);
                    x.call(x.hasValue ? "crads" : "cards", x.hasValue ? "IO_ERROR" : "200", 1);
                }),
                row("calls to mail failed", x -> x.call("mail", "IO_ERROR", x.hasValue ? 1 : 0)),
                row("for the same work", x -> x.callCards(x.hasValue ? 5 : 1, 0)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("harmful")
    void harmfulValue_failsItsTest(String reason, Calls calls) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Decision decision = start(calls, seed).runProtected(0, true);

            assertThat(decision.result()).as("seed %d: %s", seed, decision).isEqualTo(Judgement.DOUBT);
            assertThat(decision.reason()).contains(reason);
        }
    }

    static Stream<Arguments> harmless() {
        return Stream.of(
                row("the calls stop", x -> x.callCards(x.hasValue ? 0 : 5, 0)),
                row("the calls double", x -> x.callCards(x.hasValue ? 10 : 5, 0)),
                row("they move to another host", x -> x.call(x.hasValue ? "cards2" : "cards", "200", 5)),
                row("a cache fills", x -> x.callCards(x.hasValue ? 2 + 40 * Math.exp(-x.time / 40.0) : 2, 0)),
                row("the canary leads a job", x -> x.callCards(x.instance == 0 ? 20 : 1, 0)),
                row("the canary gets more work", x -> {
                    boolean isBusy = x.instance == 0 && x.time > 0;
                    x.consume(isBusy ? 250 : 1, "success");
                    x.callCards(isBusy ? 5 : 1, 0);
                }),
                row("the callee goes down", x -> x.callCards(5, x.time > 15 ? 1 : 0)),
                row("the callee fails unevenly", x -> x.callCards(5, x.time < 0 ? 0 : x.instance == 0 ? 1 : 0.4)),
                row("a rare call often fails", x -> x.callCards(0.1, 0.3)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("harmless")
    void harmlessValue_passes(String name, Calls calls) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Decision decision = start(calls, seed).runProtected(0, true);

            assertThat(decision.result())
                    .as("%s, seed %d: %s", name, seed, decision)
                    .isEqualTo(Judgement.PASSED);
        }
    }

    @Test
    void stoppedCalls_areNamedByTheGuards() {
        SimulatedWorker shop = start(x -> x.callCards(x.hasValue ? 0 : 1, 0), 0);
        long step = shop.log().step();
        Reference before = shop.log().readReference(step);

        shop.runProtected(0, true);

        assertThat(CanaryCondition.read(shop.log(), before, Set.of("i0"), step)
                        .otherWork()
                        .results())
                .singleElement()
                .matches(each -> each.tile().reason().startsWith("the outgoing calls to cards have stopped"));
    }

    @Test
    void stoppedCalls_areNamedInTheResult() {
        SimulatedWorker shop = start(x -> x.callCards(x.hasValue ? 0 : 1, 0), 0);

        BakeVerdict verdict = shop.runBake(shop.release(true));

        assertThat(verdict.result()).isEqualTo(BakeVerdict.Result.NO_HARM_SEEN);
        assertThat(verdict.detail()).contains("the outgoing calls to cards have stopped");
    }

    @Test
    void failingCalls_areReported_butNeitherUndoneNorAnIncident() {
        SimulatedWorker shop =
                start(x -> x.call(x.hasValue ? "crads" : "cards", x.hasValue ? "IO_ERROR" : "200", 1), 0);
        Bake bake = shop.release(true);

        assertThat(shop.runBake(bake).detail()).contains("outgoing calls to crads failed");
        assertThat(bake.chooseUndo().write()).isEmpty();
        assertThat(IncidentRule.find(shop.log())).isEmpty();

        shop.repair();
        for (int i = 0; i < 20; i++) shop.check(bake);
        assertThat(bake.finding()).isEmpty();
    }

    @Test
    void failingCalls_hideNoLaterHarm() {
        SimulatedWorker shop = start(
                x -> {
                    x.callCards(1, x.hasValue ? 1 : 0);
                    x.consume(5, x.hasValue && x.time > 90 ? "failure" : "success");
                },
                0);
        Bake bake = shop.release(true);

        while (shop.seconds() < 300 && bake.chooseUndo().write().isEmpty()) shop.check(bake);

        assertThat(bake.chooseUndo().write()).isPresent();
    }
}
