package dev.attune.client.config;

import dev.attune.client.session.Session;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.UnsetSecretNotes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens subscriptions. Internal: applications use {@code AttuneClient}. */
public final class ConfigClient implements ConfigSubscriber {
    /** The time after which other nodes are tried if the connected node does not respond. */
    private static final Duration HURRY = Duration.ofMillis(100);

    private static final long POLL_MILLIS = 10;

    private static final System.Logger LOG = System.getLogger(ConfigClient.class.getName());

    private final AtomicBoolean warnedOfCache;
    private final DryRunLimiter dryRuns;
    private final Session session;
    private final Host host;
    private final Duration patience;
    private final Duration startTimeout;
    private final Duration longerTimeout;
    private final boolean required;

    /**
     * The resources that a client shares with its subscriptions.
     *
     * @param listeners runs listeners one at a time
     * @param disk runs disk I/O
     * @param directory the directory of the offline cache; null for none
     * @param layers local overrides and defaults
     * @param signalInterval the interval of metric reports
     * @param secrets supplies the token that signs the offline cache, or null to sign without a secret
     */
    public record Host(
            Executor listeners,
            Executor disk,
            @Nullable Path directory,
            Layers layers,
            Duration signalInterval,
            Supplier<@Nullable String> secrets) {
        /** Creates a host with a fixed token. */
        public Host(
                Executor listeners,
                Executor disk,
                @Nullable Path directory,
                @Nullable String secret,
                Layers layers,
                Duration signalInterval) {
            this(listeners, disk, directory, layers, signalInterval, () -> secret);
        }

        /** Returns the secret that currently signs the offline cache. */
        public @Nullable String secret() {
            return secrets.get();
        }
    }

    /**
     * Creates a client.
     *
     * @param patience how long startup waits for connection attempts in progress before it uses the offline cache
     * @param startTimeout how long startup waits for a connected node, or when there is no offline cache
     */
    @SuppressWarnings("exports")
    public ConfigClient(Session session, Host host, Duration patience, Duration startTimeout) {
        this(session, host, patience, startTimeout, startTimeout);
    }

    /**
     * Creates a client whose starts can outlast {@code startTimeout}.
     *
     * @param longerTimeout how long a start without an offline cache waits for a node that is catching up, or for a slow
     *     one unless the configuration is optional
     */
    @SuppressWarnings("exports")
    public ConfigClient(Session session, Host host, Duration patience, Duration startTimeout, Duration longerTimeout) {
        this.warnedOfCache = new AtomicBoolean();
        this.dryRuns = new DryRunLimiter(System::nanoTime);
        this.longerTimeout = longerTimeout;
        this.required = true;
        this.session = session;
        this.host = host;
        this.patience = patience;
        this.startTimeout = startTimeout;
    }

    private ConfigClient(ConfigClient shared) {
        this.warnedOfCache = shared.warnedOfCache;
        this.dryRuns = shared.dryRuns;
        this.longerTimeout = shared.longerTimeout;
        this.required = false;
        this.session = shared.session;
        this.host = shared.host;
        this.patience = shared.patience;
        this.startTimeout = shared.startTimeout;
    }

    /** Returns a subscriber on the same session whose subscriptions may start without a configuration. */
    public ConfigSubscriber optional() {
        return new ConfigClient(this);
    }

    @Override
    public Config config(InstanceSpec instance, String... files) {
        return open(instance, List.of(files), SubscriptionRole.INSTANCE, null);
    }

    @Override
    public Config observe(InstanceSpec instance, String... files) {
        return open(instance, List.of(files), SubscriptionRole.OBSERVER, null);
    }

    @Override
    public Config supervise(InstanceSpec instance, ConfigParticipant participant, String... files) {
        Config config = open(instance, List.of(files), SubscriptionRole.SUPERVISOR, participant);
        CompletableFuture.runAsync(() -> {}, host.listeners()).join();
        return config;
    }

    private Config open(
            InstanceSpec instance, List<String> files, SubscriptionRole role, @Nullable ConfigParticipant participant) {
        long begun = System.nanoTime();
        Path directory = host.directory();
        SnapshotStore store = directory == null ? null : new SnapshotStore(directory, host.secrets(), instance, files);
        Clock clock = Clock.systemUTC();
        SnapshotStore writable = store != null && isWritable(store) ? store : null;
        StartHistory starts = new StartHistory(writable, () -> String.valueOf(session.clusterId()));
        ConfigFeed feed = new ConfigFeed(
                session,
                instance,
                files,
                new ConfigFeed.Resources(
                        host.listeners(), host.disk(), clock, writable, host.layers(), host.signalInterval(), dryRuns),
                role);
        if (required) feed.requireFiles();
        if (participant != null) {
            feed.reporter().usage().recordUntrackedAccess();
            feed.participate(participant);
        }
        Optional<SnapshotStore.Saved> copy =
                store == null ? Optional.empty() : store.load().map(starts::select);
        // A cache without files is no configuration either.
        if (required) copy = copy.filter(saved -> !feed.lacksFiles(saved.state()));
        copy.ifPresent(feed::pin);
        session.preferDataCenter(instance.dataCenter());
        session.open(feed);
        try {
            boolean answered = await(feed, begun, HURRY);
            if (!answered) session.hurry();
            answered = answered || (copy.isPresent() ? awaitWhileReachable(feed) : awaitWithoutCache(feed, begun));
            if (!answered) feed.useLocalCopy();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            feed.useLocalCopy();
        }
        if (!feed.hasSnapshot()) {
            AttuneException cause = Objects.requireNonNullElseGet(feed.failure(), this::describeSilence);
            if (required) {
                feed.close();
                throw new MissingConfigException(instance, cause);
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the configuration of " + instance.environment() + "/" + instance.application() + " is empty: "
                            + cause.getMessage());
        }
        UnsetSecretNotes.describe(feed.offered().files().values())
                .ifPresent(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        return new Config(feed, clock, starts);
    }

    private boolean awaitWithoutCache(ConfigFeed feed, long begun) throws InterruptedException {
        boolean catchingUp = false;
        while (!feed.answered().await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            catchingUp |= session.isNodeCatchingUp();
            boolean promising = catchingUp || (required && session.mayBeSlow());
            if (System.nanoTime() - begun >= (promising ? longerTimeout : startTimeout).toNanos()) return false;
        }
        return true;
    }

    private AttuneException describeSilence() {
        return new AttuneException(
                ErrorCode.UNAVAILABLE, "no node answers (" + session.trouble() + "), and there is no offline cache");
    }

    /** Returns whether the server has responded. Failed attempts end the wait; the time that a slow JVM needs to connect does not. */
    private boolean awaitWhileReachable(ConfigFeed feed) throws InterruptedException {
        long deadline = System.nanoTime() + Math.max(patience.toNanos(), startTimeout.toNanos());
        boolean connected = false;
        while (!feed.answered().await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            if (!connected && session.isConnected()) {
                connected = true;
                deadline = System.nanoTime() + startTimeout.toNanos();
            }
            if (session.isUnreachable() || System.nanoTime() - deadline >= 0) return false;
        }
        return true;
    }

    /** An offline cache that cannot be written, as on a read-only file system, is only read. */
    private boolean isWritable(SnapshotStore store) {
        try {
            store.requireWritable();
            return true;
        } catch (IOException e) {
            if (!warnedOfCache.getAndSet(true)) store.warnOfUnwritable(e);
            return false;
        }
    }

    private static boolean await(ConfigFeed feed, long begun, Duration until) throws InterruptedException {
        long left = until.toNanos() - (System.nanoTime() - begun);
        return feed.answered().await(Math.max(0, left), TimeUnit.NANOSECONDS);
    }
}
