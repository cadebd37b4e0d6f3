package dev.attune.services.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.session.ClientFrame;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class OverdueRestartsTest {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private final Instances instances = new Instances("n1", Clock.systemUTC(), MemoryBudget.ofHeap());
    private final OverdueRestarts restarts = new OverdueRestarts(instances);

    private InstanceRegistry.Entry join(String application, KeyStatus.Effect effect) {
        InstanceRegistry.Entry entry = instances.joined(
                new Principal("app", Optional.of(Role.READER), ""),
                InstanceSpec.of("i1", "prod", application),
                Set.of(),
                true);
        KeyReport keys = new KeyReport(List.of(new KeyStatus("server.port", effect)), List.of(), 0);
        entry.report(List.of(new ClientFrame.FileState("a.yaml", 2, true, "", keys)), List.of());
        return entry;
    }

    @Test
    void keyThatNeedsARestart_isAProblemAfterADay_untilTheRestart() {
        InstanceRegistry.Entry waiting = join("orders", KeyStatus.Effect.RESTART_REQUIRED);
        join("billing", KeyStatus.Effect.UNKNOWN);
        assertThat(restarts.find(0)).isEmpty();
        assertThat(restarts.find(DAY_MILLIS - 1)).isEmpty();
        assertThat(restarts.find(DAY_MILLIS)).singleElement().asString().contains("prod/orders", "server.port");
        waiting.left();
        assertThat(restarts.find(DAY_MILLIS)).isEmpty();
        join("orders", KeyStatus.Effect.RESTART_REQUIRED);
        assertThat(restarts.find(DAY_MILLIS + 1)).isEmpty();
    }
}
