package dev.attune.server.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.http.metrics.MetricsText;
import dev.attune.server.state.NodeThreads;
import dev.attune.services.base.concurrent.IndependentSteps;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class LeaderTasksTest {
    @Test
    void failedStep_isCounted_andStopsNeitherOtherStepsNorLaterRuns() {
        List<String> done = new CopyOnWriteArrayList<>();
        try (NodeThreads threads = new NodeThreads("test")) {
            LeaderTasks tasks = new LeaderTasks(threads, () -> true);
            tasks.every(
                    1,
                    "retention",
                    () -> IndependentSteps.runAll(List.of("broken", "healthy"), environment -> {
                        if (environment.equals("broken")) throw new IllegalStateException("unreadable settings");
                        done.add(environment);
                    }));

            await().atMost(Duration.ofMinutes(1)).until(() -> done.size() >= 2);

            MetricsText metrics = new MetricsText();
            tasks.writeTo(metrics);
            assertThat(metrics.toString()).containsPattern("attune_task_failures_total\\{task=\"retention\"} [1-9]");
        }
    }
}
