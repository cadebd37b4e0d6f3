package dev.attune.workflows.bake;

import static dev.attune.workflows.bake.BakeFixture.ADA;
import static dev.attune.workflows.bake.BakeFixture.BO;
import static dev.attune.workflows.bake.BakeFixture.WHY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.instance.FileUse;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.instances.FileUseRecorder;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.Instances;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bake time of the shared flags. Remote clients use one node, and the applications another. */
final class BakeFlagsTest {
    private static final Coordinate FLAGS = new Coordinate("prod", "flags", "default", "flags.json");

    private BakeFixture leader;
    private Instances first;
    private Instances second;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        leader = new BakeFixture(directory);
        first = new Instances("n1", leader.clock, MemoryBudget.ofHeap());
        second = new Instances("n2", leader.clock, MemoryBudget.ofHeap());
        setFlag("off");
        leader.protect();
    }

    @AfterEach
    void stop() {
        leader.close();
    }

    private long setFlag(String variant) {
        String text = "{\"flags\":{\"cart\":{\"state\":\"ENABLED\",\"variants\":{\"on\":true,\"off\":false},"
                + "\"defaultVariant\":\"" + variant + "\"}}}";
        return leader.files.publish(BO, FLAGS, Bytes.utf8(text), WHY).revision();
    }

    private InstanceRegistry.Entry connect(String token, InstanceSpec instance) {
        return second.joined(Callers.administrator(token), instance, Set.of(), true);
    }

    private void connect(String token, String application) {
        connect(token, InstanceSpec.of("i0", "prod", application));
    }

    private void readRemotely(String token) {
        var client = new InstanceSpec(
                "openfeature:a", "prod", "flags", "default", "", "", Map.of("client", FileUseRecorder.REMOTE_CLIENT));
        first.follows(Callers.administrator(token), client, Set.of("flags.json"));
    }

    private void pass(int seconds) {
        leader.pass(seconds);
        new FileUseRecorder(leader.store, first, leader.clock).runRound();
        new FileUseRecorder(leader.store, second, leader.clock).runRound();
    }

    private record Writes(long good, long flag) {}

    /** Makes a good write of orders. 25 seconds later a flag is turned on, and orders fails until that is undone. */
    private Writes breakWithFlag() {
        pass(600);
        long good = leader.set(ADA, "other", "2");
        pass(25);
        long flag = setFlag("on");
        for (int i = 0; i < 24; i++) {
            leader.databaseDown = leader.readWrite(flag).undone() == null;
            pass(5);
        }
        return new Writes(good, flag);
    }

    private void assertOnlyFlagIsUndone(Writes writes) {
        assertThat(leader.readWrite(writes.good).undone()).isNull();
        assertThat(leader.readWrite(writes.flag).undone()).isNotNull();
        assertThat(leader.readWrite("orders", writes.flag).revision()).isEqualTo(writes.flag);
        assertThat(leader.events.getFirst().summary()).contains("write " + writes.flag, "cart");
    }

    @Test
    void flagOfTheProvider_isUndone_andTheWriteBeforeItStays() {
        connect("all", InstanceSpec.of("i0", "prod", "orders").readingFlags());

        assertOnlyFlagIsUndone(breakWithFlag());
    }

    @Test
    void flagThatTheApplicationsTokenReads_isUndone() {
        connect("deploy", "orders");
        readRemotely("deploy");

        assertOnlyFlagIsUndone(breakWithFlag());
    }

    @Test
    void flagThatATokenWithTheApplicationsNameReads_isUndone() {
        connect("deploy", "orders");
        readRemotely("orders");

        assertOnlyFlagIsUndone(breakWithFlag());
    }

    @Test
    void flagThatATokenOfSeveralApplicationsReads_isNamed_andNothingIsUndone() {
        connect("all", "orders");
        connect("all", "billing");
        readRemotely("all");

        Writes writes = breakWithFlag();

        assertThat(leader.readWrite(writes.good).undone()).isNull();
        assertThat(leader.readWrite(writes.flag).undone()).isNull();
        assertThat(leader.listProblems())
                .singleElement()
                .asString()
                .contains("--write " + writes.flag, "other applications have the same token");
    }

    @Test
    void flagThatAnUnknownClientReads_preventsTheUndoOfAnEarlierWrite() {
        connect("orders", "orders");
        readRemotely("web");

        Writes writes = breakWithFlag();

        assertThat(leader.readWrite(writes.good).undone()).isNull();
        assertThat(leader.readWrite(writes.flag).undone()).isNull();
        assertThat(leader.listProblems()).singleElement().asString().contains("attune history prod/flags");
    }

    @Test
    void flagThatAnUnknownClientReads_doesNotProtectALaterWrite() {
        connect("orders", "orders");
        readRemotely("web");
        pass(600);
        setFlag("on");
        pass(60);

        long harmful = leader.set(ADA, "status", "500");
        pass(120);

        assertThat(leader.readWrite(harmful).undone()).isNotNull();
    }

    @Test
    void applicationThatReadsNoFlags_blamesNoFlag_andHasItsOwnWriteUndone() {
        connect("all", "orders");
        connect("all", InstanceSpec.of("i0", "prod", "billing").readingFlags());
        connect("mail", "mail");
        readRemotely("mail");
        pass(600);

        long harmful = leader.set(ADA, "status", "500");
        pass(10);
        long flag = setFlag("on");
        pass(120);

        assertThat(leader.readWrite(harmful).undone()).isNotNull();
        assertThat(leader.readWrite(flag).undone()).isNull();
        assertThat(leader.readResults(flag)).isEmpty();
        assertThat(leader.readWrite("orders", flag).revision()).isEqualTo(harmful);
    }

    @Test
    void reader_isForgottenAnHourAfterItsLastInstance() {
        var entry = connect("all", InstanceSpec.of("i0", "prod", "orders").readingFlags());
        for (int i = 0; i < 4; i++) pass(1_500);
        entry.left();

        pass(1_800);
        assertThat(leader.store.range(FileUse.ALL, ReadLevel.LINEARIZABLE)).hasSize(1);
        pass(1_900);
        assertThat(leader.store.range(FileUse.ALL, ReadLevel.LINEARIZABLE)).isEmpty();
    }
}
