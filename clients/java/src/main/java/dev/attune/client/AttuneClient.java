package dev.attune.client;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigClient;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.client.config.ConfigSubscriber;
import dev.attune.client.config.Layers;
import dev.attune.client.file.FileClient;
import dev.attune.client.kv.KvClient;
import dev.attune.client.session.Goodbye;
import dev.attune.client.session.ListenerQueue;
import dev.attune.client.session.RequestIds;
import dev.attune.client.session.Session;
import dev.attune.client.session.SessionAddress;
import dev.attune.client.session.SessionOptions;
import dev.attune.client.session.Ticker;
import dev.attune.client.session.WebSocketConnector;
import dev.attune.model.AttuneException;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.SessionProtocol;
import dev.attune.model.text.TextFile;
import dev.attune.model.tls.TrustedCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * An application's connection to Attune. Create one per process and share it between threads. The client keeps one
 * connection to any reachable node. Its threads are daemon threads.
 */
public final class AttuneClient implements ConfigSubscriber, AutoCloseable {
    /** A start with an offline cache waits this long at most for attempts that neither succeed nor fail, such as a DNS lookup that hangs. */
    private static final Duration FIRST_CONNECTION_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration LONGER_START_TIMEOUT = Duration.ofSeconds(30);

    private final Session session;
    private final Ticker ticker;
    private final Goodbye goodbye;
    private final ListenerQueue dispatcher = new ListenerQueue();
    private final ExecutorService disk;
    private final KvClient kv;
    private final ConfigClient configs;
    private final FileClient files;

    private AttuneClient(Builder builder) {
        SecureRandom random = new SecureRandom();
        SessionOptions options = SessionOptions.of(builder.endpoints).withClusterId(builder.clusterId);
        WebSocketConnector connector = new WebSocketConnector(builder.token, builder.connectTimeout, builder.tls);
        session = new Session(options, connector, System::nanoTime, random);

        kv = new KvClient(
                session, new RequestIds(random.nextLong() | 1), dispatcher, random::nextLong, builder.callTimeout);
        // A listener that is still running when the client closes may submit one more task.
        disk = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                daemon("attune-snapshots"),
                new ThreadPoolExecutor.DiscardPolicy());
        files = new FileClient(session, builder.callTimeout);
        configs = new ConfigClient(
                session,
                new ConfigClient.Host(
                        dispatcher,
                        disk,
                        builder.snapshotDirectory,
                        builder.layers,
                        builder.signalInterval,
                        builder.token),
                FIRST_CONNECTION_TIMEOUT,
                Objects.requireNonNullElse(builder.startTimeout, START_TIMEOUT),
                Objects.requireNonNullElse(builder.startTimeout, LONGER_START_TIMEOUT));
        ticker = Ticker.start(session);
        goodbye = Goodbye.register(session);
    }

    private static ThreadFactory daemon(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Returns a builder with the default settings. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the client for raw keys: reads, writes, transactions, leases and watches. */
    public KvClient kv() {
        return kv;
    }

    /** Returns the client that reads, publishes and rolls back configuration files. */
    public FileClient files() {
        return files;
    }

    @Override
    public Config config(InstanceSpec instance, String... files) {
        return configs.config(instance, files);
    }

    @Override
    public Config observe(InstanceSpec instance, String... files) {
        return configs.observe(instance, files);
    }

    @Override
    public Config supervise(InstanceSpec instance, ConfigParticipant participant, String... files) {
        return configs.supervise(instance, participant, files);
    }

    /** Returns a subscriber for an application that can start without its configuration. It shares this client's connection. */
    public ConfigSubscriber optional() {
        return configs.optional();
    }

    /** Returns whether the client is connected to a responsive node. */
    public boolean isConnected() {
        return session.isConnected();
    }

    /** Returns the authentication error if the nodes refuse the token. Otherwise returns empty. */
    public Optional<AttuneException> refusal() {
        return session.refusal();
    }

    /** Returns a description of the connection state, for logs. */
    public String connectionStatus() {
        return session.trouble();
    }

    /** Returns the id of the server cluster, or null before the first response. */
    public @Nullable String clusterId() {
        return session.clusterId();
    }

    /** Closes the connection. Pending calls fail. Waits up to a second for the node to learn that the instance stops. */
    @Override
    public void close() {
        ticker.close();
        goodbye.close();
        session.close();
        dispatcher.close();
        disk.shutdown();
        try {
            // Let the offline cache be written, because the next start may need the newest configuration.
            disk.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The settings of a client. Each has a default. */
    public static final class Builder {
        private List<URI> endpoints = List.of(URI.create("ws://127.0.0.1:7420" + SessionProtocol.PATH));
        private Supplier<@Nullable String> token = () -> null;
        private @Nullable String clusterId;
        private Layers layers = Layers.NONE;
        private @Nullable SSLContext tls;
        private @Nullable Path snapshotDirectory =
                Path.of(System.getProperty("user.home", "."), ".attune", "snapshots");
        private Duration signalInterval = Duration.ofSeconds(10);
        // Null for the defaults.
        private @Nullable Duration startTimeout;
        private Duration callTimeout = Duration.ofSeconds(10);
        private Duration connectTimeout = Duration.ofSeconds(2);

        private Builder() {}

        /**
         * Sets the node addresses: {@code host:port}, {@code http://host:port} or {@code https://host:port}. Without a
         * port, 443 is used for {@code https} and 7420 otherwise. The default is {@code 127.0.0.1:7420}.
         */
        public Builder endpoints(String... addresses) {
            return endpoints(Arrays.asList(addresses));
        }

        /** Sets the node addresses from a list. See {@link #endpoints(String...)}. */
        public Builder endpoints(List<String> addresses) {
            List<URI> parsed = new ArrayList<>();
            for (String address : addresses) parsed.add(SessionAddress.parse(address.trim()));
            if (parsed.isEmpty()) throw new IllegalArgumentException("endpoints: none (expected: at least one node)");
            endpoints = parsed;
            return this;
        }

        /** Sets the token to authenticate with; null for none. */
        public Builder token(@Nullable String credential) {
            String plain = credential == null ? null : TextFile.secret("token", credential);
            return tokenSource(() -> plain);
        }

        /**
         * Sets a supplier for a token that can change at run time. The supplier is called before each connection
         * attempt, including the attempt after a node has refused the previous token. It runs on the client's own
         * thread: it may read a file but must not block for long.
         */
        public Builder tokenSource(Supplier<@Nullable String> credential) {
            token = credential;
            return this;
        }

        /**
         * Sets the token file. It is read again before each attempt to connect, so a new token is used without a
         * restart.
         *
         * @throws UncheckedIOException when the file cannot be read
         * @throws dev.attune.model.text.UnreadableTextException when it does not hold a token
         */
        public Builder tokenFile(Path file) {
            return tokenSource(new TokenFile(file));
        }

        /**
         * Restricts the client to one server cluster. With null, the client stays with the first cluster that responds.
         */
        public Builder clusterId(@Nullable String id) {
            clusterId = id;
            return this;
        }

        /**
         * Sets the directory of the offline cache, which is used when no node responds at startup; null disables the
         * cache. The default is {@code .attune/snapshots} in the home directory. The cache is signed with the token, so
         * an application that starts with a new token cannot use the cache until it has reached a node once.
         */
        public Builder snapshotDirectory(@Nullable Path directory) {
            snapshotDirectory = directory;
            return this;
        }

        /** Sets how long {@code config} waits for a node that is connected, or when there is no offline cache. The default is 5 seconds, or 30 without a cache if a node is catching up or slow. */
        public Builder startTimeout(Duration timeout) {
            startTimeout = timeout;
            return this;
        }

        /** Sets the TLS context for {@code https} endpoints; null for the JDK's default. */
        public Builder tls(@Nullable SSLContext context) {
            tls = context;
            return this;
        }

        /**
         * Trusts only the CA certificates in a PEM file for {@code https} endpoints.
         *
         * @throws UncheckedIOException when the file cannot be read
         */
        public Builder trustedCertificates(Path pem) {
            try {
                return tls(TrustedCertificates.trust(Files.readAllBytes(pem)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Sets the timeout of a call, including retries. The default is 10 seconds. */
        public Builder callTimeout(Duration timeout) {
            callTimeout = timeout;
            return this;
        }

        /** Sets how long a connection attempt waits for the node to accept it, and then for its handshake. The default is 2 seconds. */
        public Builder connectTimeout(Duration timeout) {
            connectTimeout = timeout;
            return this;
        }

        /** Sets the interval of metric reports, from half a second to a minute. The default is 10 seconds. */
        public Builder signalInterval(Duration interval) {
            signalInterval = interval;
            return this;
        }

        /** Sets local values that override the server's, and defaults for keys that the server does not have. */
        public Builder layers(Layers overAndUnder) {
            this.layers = overAndUnder;
            return this;
        }

        /** Creates the client and returns immediately. The client connects in the background. */
        public AttuneClient build() {
            return new AttuneClient(this);
        }
    }
}
