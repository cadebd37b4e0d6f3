package dev.attune.facades;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.instances.InstanceRegistry;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ListedInstanceTest {
    @Test
    void listedInstance_doesNotRetainTheContentThatItWasSent() {
        ListedInstance listed = new ListedInstance(
                InstanceRegistry.NONE,
                MemoryBudget.ofHeap().subscriptions(),
                RunningFacade.ADMIN,
                InstanceSpec.of("i1", "prod", "orders"));

        WeakReference<Bytes> content = sendFile(listed);

        await().until(() -> {
            System.gc();
            return content.refersTo(null);
        });
        listed.left();
    }

    @Test
    void clientThatDoesNotFit_isNotListed() {
        MemoryPool memory = new MemoryPool("instances", () -> 10_000);
        InstanceSpec spec = InstanceSpec.of("i1", "prod", "orders");
        ListedInstance first = new ListedInstance(InstanceRegistry.NONE, memory, RunningFacade.ADMIN, spec);
        for (int i = 0; i < 100; i++) first.addFiles(List.of("f" + i));

        assertThat(new ListedInstance(InstanceRegistry.NONE, memory, RunningFacade.ADMIN, spec).isListed())
                .isFalse();
        first.left();
        assertThat(memory.used()).isZero();
    }

    @Test
    void unlistedClient_doesNotRetainItsLabels() {
        List<InstanceSpec> specs = new ArrayList<>(List.of(InstanceSpec.of("i1", "prod", "orders")));
        WeakReference<InstanceSpec> spec = new WeakReference<>(specs.get(0));
        ListedInstance unlisted = new ListedInstance(
                InstanceRegistry.NONE, new MemoryPool("instances", () -> 0), RunningFacade.ADMIN, specs.remove(0));

        await().until(() -> {
            System.gc();
            return spec.refersTo(null);
        });
        assertThat(unlisted.isListed()).isFalse();
    }

    private static WeakReference<Bytes> sendFile(ListedInstance listed) {
        Bytes text = Bytes.utf8("content");
        FileContent file = new FileContent("a.txt", "default", 1, 1, "0".repeat(64), text, null);
        listed.recordDelivery("a.txt", new ConfigUpdate(1, true, List.of(file), List.of()));
        return new WeakReference<>(text);
    }
}
