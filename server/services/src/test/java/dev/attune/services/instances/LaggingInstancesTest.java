package dev.attune.services.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.base.problems.OpenProblem;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LaggingInstancesTest {
    private static final long LAG_MILLIS = 30_000;

    private boolean inRollout;
    private final Instances instances = new Instances("n1", Clock.systemUTC(), MemoryBudget.ofHeap());
    private final LaggingInstances lagging = new LaggingInstances(instances, () -> any -> inRollout);
    private final InstanceRegistry.Entry instance = instances.joined(
            new Principal("app", Optional.of(Role.READER), ""),
            InstanceSpec.of("orders-2", "prod", "orders"),
            Set.of(),
            true);

    @Test
    void unconfirmedRelease_isAProblem_untilTheInstanceReports() {
        offer(1);
        report(1, true);
        offer(2);
        assertThat(lagging.find(0)).isEmpty();
        offer(3);
        assertThat(lagging.find(LAG_MILLIS - 1)).isEmpty();
        assertThat(lagging.find(LAG_MILLIS))
                .singleElement()
                .asString()
                .contains("instance-behind", "orders-2 of prod/orders", "a.yaml");

        report(3, true);
        assertThat(lagging.find(LAG_MILLIS)).isEmpty();
    }

    @Test
    void unconfirmedEndOfACanary_isAProblem() {
        offer(2);
        report(2, true);
        offer(1);
        assertThat(findAfterLag()).hasSize(1);
    }

    @Test
    void instanceThatKeepsUpWithFrequentWrites_isNoProblem() {
        for (int release = 1; release < 5; release++) {
            offer(release + 1);
            report(release, true);
            assertThat(lagging.find(release * LAG_MILLIS)).isEmpty();
        }
    }

    @Test
    void rejection_isNoProblem_alsoAfterItsRollback() {
        offer(2);
        report(2, false);
        assertThat(findAfterLag()).isEmpty();
        offer(1);
        assertThat(findAfterLag()).isEmpty();
    }

    @Test
    void instanceThatWaitsInARollout_isNoProblem_untilThatHasEnded() {
        offer(1);
        report(1, true);
        offer(2);
        inRollout = true;
        assertThat(findAfterLag()).isEmpty();
        inRollout = false;
        assertThat(findAfterLag()).hasSize(1);
    }

    @Test
    void clientThatNeverReports_isNoProblem() {
        offer(2);
        assertThat(findAfterLag()).isEmpty();
    }

    private List<OpenProblem> findAfterLag() {
        lagging.find(0);
        return lagging.find(LAG_MILLIS);
    }

    private void offer(long release) {
        FileContent file =
                new FileContent("a.yaml", "default", release, 1, "0".repeat(64), Bytes.EMPTY, null, List.of());
        instance.offered(new ConfigUpdate(1, true, List.of(file), List.of()));
    }

    private void report(long release, boolean applied) {
        instance.report(List.of(new ClientFrame.FileState("a.yaml", release, applied, applied ? "" : "no")), List.of());
    }
}
