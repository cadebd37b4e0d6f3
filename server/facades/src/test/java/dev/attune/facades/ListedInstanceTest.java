package dev.attune.facades;

import static org.awaitility.Awaitility.await;

import dev.attune.centre.instances.InstanceRegistry;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import java.lang.ref.WeakReference;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ListedInstanceTest {
    @Test
    void listedInstance_doesNotRetainTheContentThatItWasSent() {
        ListedInstance listed =
                new ListedInstance(InstanceRegistry.NONE, RunningFacade.ADMIN, InstanceSpec.of("i1", "prod", "orders"));

        WeakReference<Bytes> content = sendFile(listed);

        await().until(() -> {
            System.gc();
            return content.refersTo(null);
        });
        listed.left();
    }

    private static WeakReference<Bytes> sendFile(ListedInstance listed) {
        Bytes text = Bytes.utf8("content");
        FileContent file = new FileContent("a.txt", "default", 1, 1, "0".repeat(64), text, null);
        listed.given("a.txt", new ConfigUpdate(1, true, List.of(file), List.of()));
        return new WeakReference<>(text);
    }
}
