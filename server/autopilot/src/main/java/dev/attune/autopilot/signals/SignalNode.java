package dev.attune.autopilot.signals;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.wire.Decoder;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.node.autopilot.PeerChannel;
import dev.attune.signals.series.Steps;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Metric ingestion on one node. The leader stores the metrics. Any other node forwards them to the leader and relays
 * the response, so a sender learns the result and gets backpressure. The node's memory budget limits the bytes in
 * progress.
 */
public final class SignalNode {

    private static final int PART_MAX = 500;
    private static final int CALL_BYTES_MAX = 2 << 20;
    private static final long POLL_MILLIS = 200;
    private static final int PEER_CALL_BYTES = 512;
    // A waiting query retains its request, also after the client has disconnected.
    private static final int QUERY_BYTES = 8 << 10;
    private static final int ALMOST_IDLE_DIVISOR = 8;
    private static final int LOADING_RESPONSES_MAX = 10;

    private final Dependencies dependencies;
    private final SignalPeers peers;
    private final Roster roster;
    private final LeaderSignalStore signals;
    private final RosterFollower follower;
    private final Reservation pending;
    private final AtomicBoolean led = new AtomicBoolean();
    private final AtomicLong stepped = new AtomicLong();
    private final SignalQueryHandler answers;
    private final SettingsFollower settings;
    // Null until this node forwards for the first time. Guarded by this.
    private @Nullable LeaderLink link;
    // Guarded by this.
    private long pendingBytes;

    /**
     * The dependencies of metric ingestion.
     *
     * @param workers runs longer tasks
     * @param timer runs short tasks, which must not block
     * @param status this member's view of the log
     */
    public record Dependencies(
            Keyspace keyspace,
            InstanceDirectory instances,
            PeerChannel peers,
            Executor workers,
            ScheduledExecutorService timer,
            Supplier<LogStatus> status,
            Clock clock,
            Steps steps,
            MemoryBudget memory) {}

    public SignalNode(Dependencies dependencies) {
        this.dependencies = dependencies;
        this.pending = dependencies.memory().requests().reservation();
        this.roster = new Roster(dependencies.memory().subscriptions());
        this.signals = new LeaderSignalStore(
                roster, dependencies.steps(), dependencies.memory().signals(), System::nanoTime);
        this.peers = new SignalPeers(dependencies.peers());
        this.follower = new RosterFollower(
                dependencies.keyspace(),
                dependencies.workers(),
                dependencies.timer(),
                roster,
                dependencies.instances(),
                left -> signals.left(left, dependencies.clock().millis()));
        answers = new SignalQueryHandler(this);
        settings = new SettingsFollower(new KeyspaceClient(dependencies.keyspace()), signals, dependencies.workers());
    }

    /** Returns the metrics that this node stores while it is the leader. */
    public LeaderSignalStore signals() {
        return signals;
    }

    /** The metrics endpoint of an instance. */
    public record Exposed(SignalScope scope, String instance, String address) {}

    /**
     * Returns the current scrape targets: the configured ones, and those from instance labels where that is enabled.
     */
    public List<Exposed> listScrapeTargets() {
        List<Exposed> all = new ArrayList<>();
        settings.settings().forEach((scope, each) -> {
            each.targets().forEach((instance, address) -> all.add(new Exposed(scope, instance, address.toString())));
            if (!each.label().isEmpty())
                roster.labelled(scope, each.label()).forEach((instance, where) -> {
                    if (!each.targets().containsKey(instance)) all.add(new Exposed(scope, instance, where));
                });
        });
        return all;
    }

    Roster roster() {
        return roster;
    }

    Clock clock() {
        return dependencies.clock();
    }

    /** Starts serving other members and polling for leadership. Must be called once. */
    public void start() {
        peers.serve(new SignalPeers.Answers() {
            @Override
            public CompletableFuture<Set<String>> listStoredMetrics(SignalScope scope) {
                requireLeading();
                // Not limited together with the batches: after a refusal, the other node forwards all its metrics.
                Supplier<Set<String>> list = () -> signals.application(scope).listStoredMetrics();
                return dependencies
                        .memory()
                        .requests()
                        .during(PEER_CALL_BYTES, () -> CompletableFuture.supplyAsync(list, dependencies.workers()));
            }

            @Override
            public CompletableFuture<IngestResult> take(Decoder batches) {
                requireLeading();
                return takeHere(() -> SignalBatch.decode(batches), (long) PEER_CALL_BYTES + batches.remaining());
            }

            @Override
            public CompletableFuture<Bytes> ask(Bytes question) {
                requireLeading();
                return queryHere(question);
            }
        });
        dependencies.timer().scheduleWithFixedDelay(this::poll, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void requireLeading() {
        if (!dependencies.status().get().isLeader())
            throw new AttuneException(ErrorCode.NOT_LEADER, "This node keeps no signals.");
        poll();
    }

    /** Reacts to a change of leadership, and runs the tasks that are due once per step. */
    private void poll() {
        boolean leads = dependencies.status().get().isLeader();
        long now = dependencies.clock().millis();
        if (led.getAndSet(leads) != leads) {
            if (leads) {
                closeLink();
                signals.begin(now);
            } else {
                signals.end();
                follower.stop();
            }
        }
        if (!leads) return;
        follower.start();
        long step = signals.steps().at(now);
        if (stepped.getAndSet(step) == step) return;
        settings.reload();
        dependencies.workers().execute(() -> signals.step(dependencies.clock().millis()));
    }

    /** Ingests batches whose senders are already authorized. Otherwise like {@link SignalService#take}. */
    public CompletableFuture<IngestResult> take(List<SignalBatch> batches, long bytes) {
        LogStatus status = dependencies.status().get();
        if (status.isLeader()) {
            poll();
            return takeHere(() -> batches, bytes);
        }
        MetricReducer reducer = linkTo(leader(status), status.term()).reducer;
        return admitted(
                bytes, () -> reducer.forward(batches, dependencies.clock().millis()));
    }

    private synchronized LeaderLink linkTo(MemberId leader, long term) {
        if (link == null || link.term != term || !link.leader.equals(leader)) {
            closeLink();
            link = new LeaderLink(leader, term);
        }
        return link;
    }

    private synchronized void closeLink() {
        if (link != null) link.held.close();
        link = null;
    }

    /** The calls to the leader of one term. A new leader knows no series, so it gets a new reducer. */
    private final class LeaderLink implements MetricReducer.Leader {
        final MemberId leader;
        final long term;
        final Reservation held = dependencies.memory().signals().reservation();
        final MetricReducer reducer = new MetricReducer(this, dependencies.steps(), dependencies.workers(), held);

        LeaderLink(MemberId leader, long term) {
            this.leader = leader;
            this.term = term;
        }

        @Override
        public CompletableFuture<Set<String>> listStoredMetrics(SignalScope scope) {
            return peers.listStoredMetrics(leader, scope);
        }

        @Override
        public CompletableFuture<IngestResult> take(List<SignalBatch> batches) {
            CompletableFuture<IngestResult> all = CompletableFuture.completedFuture(IngestResult.NOTHING);
            for (byte[] each : calls(SignalBatch.split(batches, PART_MAX)))
                all = all.thenCompose(so -> peers.take(leader, each).thenApply(so::plus));
            return all;
        }
    }

    private static MemberId leader(LogStatus status) {
        Optional<MemberId> leader = status.leader();
        if (leader.isEmpty()) throw new AttuneException(ErrorCode.UNAVAILABLE, "No leader is known.");
        return leader.get();
    }

    /** Packs parts into messages of limited size. */
    private static List<byte[]> calls(List<SignalBatch> parts) {
        List<byte[]> calls = new ArrayList<>();
        int from = 0;
        long size = 0;
        for (int i = 0; i < parts.size(); i++) {
            long each = parts.get(i).bytes();
            if (i > from && size + each > CALL_BYTES_MAX) {
                calls.add(SignalBatch.encode(parts.subList(from, i)));
                from = i;
                size = 0;
            }
            size += each;
        }
        if (from < parts.size()) calls.add(SignalBatch.encode(parts.subList(from, parts.size())));
        return calls;
    }

    private CompletableFuture<IngestResult> takeHere(Supplier<List<SignalBatch>> batches, long bytes) {
        return runOnWorker(
                bytes, () -> signals.take(batches.get(), dependencies.clock().millis()));
    }

    /** Runs a task on a worker thread, and counts {@code bytes} against the limit of work in progress meanwhile. */
    <T> CompletableFuture<T> runOnWorker(long bytes, Supplier<T> work) {
        return admitted(bytes, () -> CompletableFuture.supplyAsync(work, dependencies.workers()));
    }

    private <T> CompletableFuture<T> admitted(long bytes, Supplier<CompletableFuture<T>> work) {
        if (!tryReserve(bytes)) {
            signals.noteRefusedReport(dependencies.clock().millis());
            return refuse();
        }
        try {
            return work.get().whenComplete((done, failure) -> addPending(-bytes));
        } catch (RuntimeException e) {
            addPending(-bytes);
            throw e;
        }
    }

    private static <T> CompletableFuture<T> refuse() {
        return CompletableFuture.failedFuture(
                new AttuneException(ErrorCode.OVERLOADED, "Too many signals are in progress at this node."));
    }

    private synchronized boolean tryReserve(long bytes) {
        long limit = pending.limit() / 2;
        if (pendingBytes + bytes > limit && pendingBytes > limit / ALMOST_IDLE_DIVISOR) return false;
        addPending(bytes);
        return true;
    }

    private synchronized void addPending(long bytes) {
        pendingBytes += bytes;
        // One batch may exceed the limit, but must not cause the refusal of other requests.
        pending.resize(Math.min(pendingBytes, pending.limit() / 2));
    }

    /** Registers the leader's handler for the queries whose {@code ask} field is {@code kind}. */
    public void answer(String kind, BiFunction<SignalScope, JsonNode, ObjectNode> answer) {
        answers.add(kind, answer);
    }

    /** Names the applications whose metrics a query reads, so that they are imported first if they send none. */
    public interface ImportNeed {
        List<SignalScope> list(SignalScope scope, JsonNode asked);
    }

    /** Registers a handler that runs when the metrics that it needs have been imported. */
    public void answer(String kind, ImportNeed need, BiFunction<SignalScope, JsonNode, ObjectNode> answer) {
        answers.addNeed(kind, need);
        answers.add(kind, answer);
    }

    /**
     * Runs a query on the leader. It is a JSON object with {@code ask}, {@code environment} and {@code application}.
     */
    public CompletableFuture<Bytes> ask(Bytes question) {
        return askUntilLoaded(question, LOADING_RESPONSES_MAX);
    }

    private CompletableFuture<Bytes> askUntilLoaded(Bytes question, int attempts) {
        if (attempts == 0) return refuse();
        return askLeader(question)
                .thenCompose(response -> response.equals(SignalQueryHandler.LOADING)
                        ? askUntilLoaded(question, attempts - 1)
                        : CompletableFuture.completedFuture(response));
    }

    private CompletableFuture<Bytes> askLeader(Bytes question) {
        LogStatus status = dependencies.status().get();
        if (status.isLeader()) {
            poll();
            return queryHere(question);
        }
        return holdQuery(question, () -> peers.ask(leader(status), question));
    }

    private CompletableFuture<Bytes> queryHere(Bytes query) {
        Executor workers = dependencies.workers();
        return holdQuery(
                query,
                () -> CompletableFuture.completedFuture(query)
                        .thenComposeAsync(asked -> answers.respond(asked, workers), workers));
    }

    private CompletableFuture<Bytes> holdQuery(Bytes query, Supplier<CompletableFuture<Bytes>> work) {
        return dependencies
                .memory()
                .requests()
                .during(QUERY_BYTES + (long) MemoryBudget.READ_WEIGHT * query.size(), work);
    }
}
