package dev.attune.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.MemberId;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.e2e.cluster.UnfinishedWork;
import dev.attune.harness.process.FileTrees;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Continues the {@link UnfinishedWork} that f659d3f1 left in a data directory. */
@Tag("full")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReleasedWorkTest {
    @ParameterizedTest(name = "{0}, replays its log: {1}")
    @CsvSource({"RAFT, false", "PAXOS, true"})
    void stoppedValuePinTunedValueAndQueue_continue(Engine engine, boolean replaysLog, @TempDir Path directory)
            throws Exception {
        FileTrees.unzip(ReleasedWorkTest.class, "f659d3f1-" + engine + ".zip", directory);
        Path data = directory.resolve("data");
        if (replaysLog) FileTrees.delete(DataDirectory.state(data));
        String token = Files.readString(directory.resolve("token")).strip();

        try (AttuneNode node = AttuneNode.start(
                NodeOptions.single(new MemberId("n1"), data, 0, 0).withEngine(engine), cause -> {})) {
            node.ready().get(60, TimeUnit.SECONDS);
            new UnfinishedWork(new InProcessCli(directory, "http://127.0.0.1:" + node.apiPort(), token)).finish();
        }

        assertThat(data.resolve("identity.properties")).content().contains("format 5");
    }
}
