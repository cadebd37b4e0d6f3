package dev.attune.autopilot.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.autopilot.signals.SignalStoreFixture;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.signals.series.Steps;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CanaryAnalyzerTest {
    private static final int ROLLOUTS = 40;

    @Test
    void rollouts_waitNeitherForEachOthersVerdicts_norInTheWorkersQueue() {
        try (StoreKeyspace keyspace = StoreKeyspace.onCallingThreads()) {
            List<Rollout> rollouts = LongStream.rangeClosed(1, ROLLOUTS)
                    .mapToObj(number -> startStage(keyspace, number))
                    .toList();
            List<CompletableFuture<?>> commits = new ArrayList<>();
            Keyspace slow = (Keyspace) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Keyspace.class}, (proxy, method, arguments) -> {
                        if (!method.getName().equals("write")) return method.invoke(keyspace, arguments);
                        commits.add(new CompletableFuture<>());
                        return commits.get(commits.size() - 1);
                    });
            List<Runnable> queue = new ArrayList<>();
            CanaryAnalyzer analyzer = new CanaryAnalyzer(
                    new CanaryAnalyzer.Dependencies(
                            new KeyspaceClient(slow),
                            SignalStoreFixture.create(System::nanoTime),
                            () -> CompletableFuture.completedFuture(rollouts),
                            queue::add,
                            Clock.systemUTC()),
                    new Guards(),
                    new RolloutTimes(Steps.DEFAULT));

            CompletableFuture<Void> round = analyzer.check();
            assertThat(queue).as("the evaluations take one worker").hasSize(1);
            queue.get(0).run();

            assertThat(commits).hasSize(ROLLOUTS);
            assertThat(round).as("rounds must not overlap").isNotDone();
            commits.forEach(each -> each.completeExceptionally(new IllegalStateException("expected by this test")));
            assertThat(round).isCompleted();
        }
    }

    private static Rollout startStage(Keyspace keyspace, long number) {
        new KeyspaceClient(keyspace)
                .run(new Operation.Txn(
                        List.of(),
                        List.of(Operation.Put.of(RolloutKeys.guards("prod", number), Bytes.utf8("guards: [default]"))),
                        List.of()));
        RolloutPlan plan = new RolloutPlan(
                List.of(new FileMove(new Coordinate("prod", "app" + number, "default", "a.yaml"), 1, 2)),
                new Strategy.Progressive(List.of(Stage.count(1, 0, true)), Strategy.Tolerance.NONE, 1, 1, 1),
                "ana",
                "",
                "",
                20_000);
        return new Rollout(
                RolloutRecord.created(number, plan, Phase.PENDING, 0).movedToStage(0, 0, "", 0), 1, new TreeMap<>());
    }
}
