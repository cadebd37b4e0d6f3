package dev.attune.autopilot.signals;

import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.concurrent.OrderedExecutor;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.WatchInbox;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery;
import dev.attune.services.instances.Instances;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSpec;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Updates the {@link Roster} between {@link #start} and {@link #stop}. It queries the nodes when an application's summary changes. Thread-safe. */
final class RosterFollower {
    private static final Logger LOG = LoggerFactory.getLogger(RosterFollower.class);
    private static final KeyRange INSTANCES = InstanceSummary.ALL_INSTANCE_KEYS;
    // The pause after a query grows with its result, so that a large fleet with constant restarts costs a limited share
    // of a core.
    private static final long REST_NANOS_PER_INSTANCE = 200_000;
    private static final long RETRY_NANOS = 1_000_000_000;
    private static final int QUERIES_MAX = 16;
    private static final int BACKLOG_APPLICATIONS = 2_000;

    private final Keyspace keyspace;
    private final KeyspaceClient reads;
    private final ScheduledExecutorService timer;
    private final Roster roster;
    private final InstanceDirectory directory;
    private final Set<InstanceScope> outdated = ConcurrentHashMap.newKeySet();
    private final Consumer<Roster.Left> left;
    private final OrderedExecutor lane;
    private final AtomicBoolean starting = new AtomicBoolean();
    private volatile boolean wanted;
    private volatile int outdatedLimit = BACKLOG_APPLICATIONS;
    // While this is set, changes are ignored. All summaries are read again when the backlog has shrunk.
    private volatile boolean overflowed;
    // The fields below are used only on the ordered executor.
    private final Set<InstanceScope> resting = new HashSet<>();
    private int queries;
    private boolean loading;
    private @Nullable WatchInbox inbox;
    private Keyspace.@Nullable Watch watch;

    RosterFollower(
            Keyspace keyspace,
            Executor workers,
            ScheduledExecutorService timer,
            Roster roster,
            InstanceDirectory directory,
            Consumer<Roster.Left> left) {
        this.keyspace = keyspace;
        this.reads = new KeyspaceClient(keyspace);
        this.timer = timer;
        this.roster = roster;
        this.directory = directory;
        this.left = left;
        this.lane = new OrderedExecutor(workers, this::failed);
        directory.local().addListener((change, application, connection, record) -> {
            if (wanted && change != Instances.Change.UPDATED && markOutdated(application)) lane.execute(this::refresh);
        });
    }

    /** Starts watching, or restarts a watch that has ended. Must be called periodically. */
    void start() {
        if (starting.getAndSet(true)) return;
        lane.execute(() -> {
            wanted = true;
            starting.set(false);
            if (overflowed && outdated.size() < BACKLOG_APPLICATIONS / 2) unwatch();
            if (watch == null && !loading) load();
        });
    }

    void stop() {
        lane.execute(() -> {
            wanted = false;
            unwatch();
            outdated.clear();
            roster.clear();
        });
    }

    private void failed(RuntimeException failure) {
        LOG.error("event=roster-failed", failure);
        unwatch();
    }

    private void unwatch() {
        inbox = null;
        Keyspace.Watch running = watch;
        watch = null;
        if (running != null) running.close();
    }

    private void load() {
        loading = true;
        reads.async()
                .found(Operation.Range.of(INSTANCES).withView(Operation.View.KEYS_ONLY), ReadLevel.STALE)
                .whenComplete((found, failure) -> lane.execute(() -> {
                    loading = false;
                    if (failure == null && wanted) loaded(found);
                }));
    }

    private void loaded(KeyspaceClient.Found found) {
        outdatedLimit = Integer.MAX_VALUE;
        overflowed = false;
        // A query in progress may have missed an ignored change.
        outdated.addAll(resting);
        invalidateAll();
        found.keyValues().forEach(this::changed);
        outdatedLimit = outdated.size() + BACKLOG_APPLICATIONS;
        refresh();
        WatchInbox box = new WatchInbox(lane, this::handle);
        inbox = box;
        Keyspace.Watch started = keyspace.watch(WatchSpec.of(INSTANCES, found.revision() + 1), box);
        watch = started;
        box.fedBy(started);
    }

    private void handle(WatchInbox from, WatchMessage message) {
        if (from != inbox) return;
        if (message instanceof WatchEvents events) events.events().forEach(event -> changed(event.keyValue()));
        else if (message instanceof WatchMessage.Cancelled) unwatch();
        refresh();
    }

    private void changed(KeyValue stored) {
        if (!InstanceSummary.NODES.contains(stored.key())) markOutdated(InstanceScope.parse(stored.key()));
        else if (stored.isDeleted()) invalidateAll();
    }

    /** Returns whether the application was added to the backlog. */
    private boolean markOutdated(InstanceScope application) {
        if (outdated.size() >= outdatedLimit) overflowed = true;
        return !overflowed && outdated.add(application);
    }

    private void invalidateAll() {
        for (SignalScope each : roster.scopes())
            outdated.add(new InstanceScope(each.environment(), each.application()));
    }

    private void refresh() {
        for (Iterator<InstanceScope> scopes = outdated.iterator(); scopes.hasNext(); ) {
            InstanceScope each = scopes.next();
            if (!wanted || queries == QUERIES_MAX) return;
            if (!resting.add(each)) continue;
            scopes.remove();
            queries++;
            Roster.Compactor compactor = roster.createCompactor();
            directory
                    .query(
                            new InstanceDirectory.Selection(each, List.of()),
                            new InstanceQuery.Senders(),
                            ReadLevel.STALE,
                            compactor::compact)
                    .whenComplete((view, failure) -> lane.execute(() -> {
                        try (compactor) {
                            refreshed(each, view);
                        }
                    }));
        }
    }

    /** @param view null if the query failed */
    private void refreshed(
            InstanceScope scope, @Nullable FleetView<List<InstanceDirectory.Part<InstanceQuery.Sender[]>>> view) {
        queries--;
        long restNanos = view == null
                ? 0
                : REST_NANOS_PER_INSTANCE
                        * view.value().stream()
                                .mapToLong(part -> part.result().length)
                                .sum();
        if (view == null || !view.pending().isEmpty()) {
            outdated.add(scope);
            restNanos += RETRY_NANOS;
        }
        rest(scope, restNanos);
        if (view != null && wanted)
            roster.replace(new SignalScope(scope.environment(), scope.application()), view)
                    .forEach(left);
        refresh();
    }

    private void rest(InstanceScope scope, long nanos) {
        Runnable wake = () -> {
            resting.remove(scope);
            refresh();
        };
        try {
            timer.schedule(() -> lane.execute(wake), nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("event=roster-stopped", e);
        }
    }
}
