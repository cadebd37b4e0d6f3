package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.MemberId;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.store.Command;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSpec;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a watch of a whole node may begin. */
@Tag("full")
final class WatchStartTest {
    @TempDir
    private Path directory;

    @Test
    void aWatchAheadOfTheCluster_asAfterARestoreToAnOlderState_isToldAtOnce() throws Exception {
        try (AttuneNode node = AttuneNode.start(NodeOptions.single(new MemberId("n1"), directory, 0, 0), cause -> {})) {
            node.ready().get(60, TimeUnit.SECONDS);
            Keyspace keys = node.core().keyspace();
            KeyRange all = KeyRange.prefix(Bytes.utf8("w/"));
            long revision = node.core().revision();

            BlockingQueue<WatchMessage> ahead = new LinkedBlockingQueue<>();
            keys.watch(new WatchSpec(all, revision + 1_000, false, true, true, false, 0), ahead::offer);
            assertThat(ahead.poll(30, TimeUnit.SECONDS))
                    .isInstanceOfSatisfying(
                            WatchMessage.Cancelled.class,
                            m -> assertThat(m.code()).isEqualTo(ErrorCode.FUTURE_REVISION));

            BlockingQueue<WatchMessage> next = new LinkedBlockingQueue<>();
            keys.watch(new WatchSpec(all, node.core().revision() + 1, false, true, true, false, 0), next::offer);
            keys.write(new Command.Mutate(null, Operation.Put.of(Bytes.utf8("w/a"), Bytes.utf8("1"))))
                    .get(30, TimeUnit.SECONDS);
            assertThat(next.poll(30, TimeUnit.SECONDS)).isInstanceOf(WatchEvents.class);
        }
    }
}
