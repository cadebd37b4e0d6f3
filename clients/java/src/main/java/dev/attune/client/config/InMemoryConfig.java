package dev.attune.client.config;

import dev.attune.client.session.Connector;
import dev.attune.client.session.Session;
import dev.attune.client.session.SessionOptions;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ClientFrameCodec;
import dev.attune.model.session.FrameBatch;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.ServerFrameCodec;
import dev.attune.model.wire.Encoder;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Config} for tests that needs no server, network, threads or files. Updates behave as in production:
 * validators can reject them, listeners are called, and handles and bound records change. All of this happens on the
 * calling thread before {@link #offer} returns.
 */
public final class InMemoryConfig implements AutoCloseable {
    private static final Duration SIGNAL_INTERVAL = Duration.ofSeconds(10);

    private final Member member;
    private final Session session;
    private final Config config;

    /**
     * Creates a configuration.
     *
     * @param first the complete initial configuration
     */
    public InMemoryConfig(InstanceSpec instance, ConfigUpdate first) {
        member = new Member(first);
        session = new Session(SessionOptions.of(List.of(URI.create("ws://in-memory"))), member, () -> 0, new Random(0));
        session.tick();
        Executor caller = new InTurn();
        ConfigClient.Host host = new ConfigClient.Host(caller, caller, null, Layers.NONE, SIGNAL_INTERVAL, () -> null);
        config = new ConfigClient(session, host, Duration.ZERO, Duration.ZERO)
                .optional()
                .config(instance.readingFlags());
    }

    /** Returns the configuration for the code under test. */
    public Config config() {
        return config;
    }

    /** Applies an update unless a validator rejects it. {@link Config#rejectedUpdate} reports a rejection. */
    public synchronized void offer(ConfigUpdate update) {
        member.send(update);
    }

    @Override
    public void close() {
        config.close();
        session.close();
    }

    /** The server side of the session. It responds on the calling thread. */
    private static final class Member implements Connector, Connector.Connection {
        private final ConfigUpdate first;
        private @Nullable Receiver program;
        private long subscription;

        Member(ConfigUpdate first) {
            this.first = first;
        }

        @Override
        public CompletableFuture<Connection> connect(URI endpoint, Receiver receiver) {
            program = receiver;
            say(new ServerFrame.Hello("in-memory", "in-memory", "", 0, 1));
            return CompletableFuture.completedFuture(this);
        }

        @Override
        public CompletableFuture<?> send(ByteBuffer message) {
            byte[] frames = new byte[message.remaining()];
            message.get(frames);
            FrameBatch.read(frames, 0, frames.length, in -> {
                ClientFrame frame = ClientFrameCodec.decode(in);
                if (frame instanceof ClientFrame.StartFailed)
                    say(new ServerFrame.Failure(frame.id(), ErrorCode.FAILED_PRECONDITION, "there is no server", 0));
                if (!(frame instanceof ClientFrame.Subscribe subscribe)) return;
                subscription = subscribe.id();
                send(first);
            });
            return CompletableFuture.completedFuture(null);
        }

        void send(ConfigUpdate update) {
            say(new ServerFrame.Config(
                    subscription, ConfigCodec.write(new Encoder(), update).toBytes()));
        }

        private void say(ServerFrame frame) {
            Encoder message = new Encoder();
            FrameBatch.append(message, ServerFrameCodec.encode(frame));
            byte[] bytes = message.toArray();
            Objects.requireNonNull(program).message(bytes, 0, bytes.length);
        }

        @Override
        public void close() {}
    }

    /** Runs tasks on the calling thread. A task that is submitted during another task runs after that task. */
    private static final class InTurn implements Executor {
        private final Queue<Runnable> waiting = new ArrayDeque<>();
        private boolean running;

        @Override
        public synchronized void execute(Runnable task) {
            waiting.add(task);
            if (running) return;
            running = true;
            try {
                for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) next.run();
            } finally {
                running = false;
            }
        }
    }
}
