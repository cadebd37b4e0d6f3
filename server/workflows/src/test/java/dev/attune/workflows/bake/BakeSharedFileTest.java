package dev.attune.workflows.bake;

import static dev.attune.workflows.bake.BakeFixture.ADA;
import static dev.attune.workflows.bake.BakeFixture.WHY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.release.ReadingApplication;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.instances.FileUseRecorder;
import dev.attune.services.instances.Instances;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bake time of files that orders reads through a compatibility API, without importing them. */
final class BakeSharedFileTest {
    private final BakeFixture leader;
    private final Instances instances;

    BakeSharedFileTest(@TempDir Path directory) throws IOException {
        leader = new BakeFixture(directory);
        instances = new Instances("n1", leader.clock, MemoryBudget.ofHeap());
        leader.protect();
    }

    @AfterEach
    void stop() {
        leader.close();
    }

    private long write(String owner, String file, int value) {
        var address = new Coordinate("prod", owner, "default", file);
        return leader.files.publish(ADA, address, Bytes.utf8("a=" + value), WHY).revision();
    }

    private void pass(int seconds) {
        new FileUseRecorder(leader.store, instances, leader.clock).runRound();
        leader.pass(seconds);
    }

    @ParameterizedTest
    @CsvSource({"apollo:1, platform", "nacos:1, DEFAULT_GROUP", "spring-config:1, application"})
    void goodWriteStays_andAHarmfulOneIsUndone(String id, String owner) {
        write(owner, "rpc.properties", 0);
        InstanceSpec client = ReadingApplication.assign(InstanceSpec.of(id, "prod", owner), "orders");
        instances.followsFor(ADA, client, Set.of("rpc.properties"), "");
        pass(600);
        long good = write(owner, "rpc.properties", 1);
        pass(900);
        long harmful = write(owner, "rpc.properties", 2);
        long unread = write(owner, "billing.properties", 1);
        for (int i = 0; i < 24; i++) {
            leader.databaseDown = leader.readWrite(harmful).undone() == null;
            pass(5);
        }

        assertThat(leader.readResults(good)).singleElement().asString().startsWith("orders no-harm-seen");
        assertThat(leader.readWrite(harmful).undone()).isNotNull();
        assertThat(leader.readWrite(unread).undone()).isNull();
        assertThat(leader.readResults(unread)).isEmpty();
    }

    @Test
    void subscriberThatSetsTheLabelItself_readsForNobodyElse() {
        write("platform", "rpc.properties", 0);
        InstanceSpec client = ReadingApplication.assign(InstanceSpec.of("nacos:1", "prod", "platform"), "orders");
        instances.follows(ADA, client, Set.of("rpc.properties"), "");
        pass(600);
        long write = write("platform", "rpc.properties", 1);
        pass(900);

        assertThat(leader.readResults(write)).isEmpty();
    }

    @Test
    void clientsThatMustRefresh_areNamed_andTheirLastingHarmClearsNoWrite() {
        leader.refreshing = 2;
        pass(600);
        long write = leader.set(ADA, "other", "2");
        leader.databaseDown = true;
        pass(600);

        assertThat(leader.readWrite(write).undone()).isNotNull();
        assertThat(leader.events)
                .hasSize(2)
                .allSatisfy(each -> assertThat(each.message())
                        .contains("keep their values until they refresh (instances: 2)")
                        .doesNotContain("whether the application recovers", "probably not the cause", "another cause"));
        assertThat(leader.readResults(write)).singleElement().asString().startsWith("orders worse");
    }
}
