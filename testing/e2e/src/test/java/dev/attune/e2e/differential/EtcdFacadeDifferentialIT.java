package dev.attune.e2e.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.facades.RunningFacade;
import dev.attune.facades.etcd.Etcd;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.RunScope;
import dev.attune.model.kv.Operation;
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The same calls to a real etcd and to Attune's port for its clients, over the wire. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Needs("etcd")
final class EtcdFacadeDifferentialIT {
    private static final int REQUESTS = Integer.getInteger("attune.differential.requests", RunScope.choose(600, 2_000));
    private static final long SEED = Long.getLong("attune.differential.seed", 4711);

    @Test
    @DisplayName("both give the same results, revisions and refusals")
    void answers_areThoseOfEtcd(@TempDir Path directory) throws Exception {

        Metadata token = new Metadata();
        token.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), "admin");
        try (EtcdProcess etcd = EtcdProcess.start(Files.createDirectories(directory.resolve("etcd")));
                RunningFacade facade = new RunningFacade(new Etcd(), directory)) {
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", facade.port(0))
                    .usePlaintext()
                    .maxInboundMessageSize(64 << 20)
                    .intercept(MetadataUtils.newAttachHeadersInterceptor(token))
                    .build();
            try {
                compare(new EtcdStore(etcd.channel()), new EtcdStore(channel));
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static void compare(EtcdStore theirs, EtcdStore ours) {
        RandomRequests requests = new RandomRequests(SEED);
        long revision = 1;
        int refused = 0;
        for (int i = 0; i < REQUESTS; i++) {
            CommandResult expected;
            CommandResult found;
            Object asked;
            if (requests.nextIsRead()) {
                Operation.Range read = requests.read(revision, 0);
                asked = read;
                expected = theirs.read(read);
                found = ours.read(read);
            } else {
                Command command = requests.command(revision, 0);
                // Leases have a life of their own on a node, and compacting is written down, at a revision of its own.
                if (!(command instanceof Command.Mutate)) continue;
                asked = command;
                expected = theirs.apply(command);
                found = ours.apply(command);
            }
            assertThat(told(asked, found))
                    .as("seed %d, request %d: %s", SEED, i, asked)
                    .isEqualTo(told(asked, expected));
            revision = expected.revision();
            if (expected.error() != null) refused++;
        }
        assertThat(refused).isBetween(REQUESTS / 100, REQUESTS / 2);
    }

    private static List<Object> told(Object asked, CommandResult answer) {
        return List.of(answer.revision(), answer.message(), Answers.comparable(asked, answer.result()));
    }
}
