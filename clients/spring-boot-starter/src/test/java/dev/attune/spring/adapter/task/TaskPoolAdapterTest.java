package dev.attune.spring.adapter.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.signal.Measurement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

final class TaskPoolAdapterTest {
    @Test
    void queueCapacity_isReportedOnlyForABoundedQueue() {
        assertThat(collectCapacity()).isEmpty();
        assertThat(collectCapacity("spring.task.execution.pool.queue-capacity=40"))
                .extracting(Measurement::value)
                .containsExactly(Measurement.Gauge.of(40));
    }

    private static List<Measurement> collectCapacity(String... properties) {
        List<Measurement> metrics = new ArrayList<>();
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(TaskExecutionAutoConfiguration.class))
                .withPropertyValues(properties)
                .run(context -> new TaskPoolAdapter(context.getBeanFactory()).collectMetrics(metrics::add));
        return metrics.stream()
                .filter(each -> each.name().equals("adapter_executor_queue_capacity"))
                .toList();
    }
}
