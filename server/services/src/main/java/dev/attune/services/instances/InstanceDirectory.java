package dev.attune.services.instances;

import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.config.record.Records;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.services.base.concurrent.BlockingCalls;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.instances.subscribe.ImpactAnalyzer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an {@link InstanceQuery} on every node that serves instances. A node evaluates the query in slices, which limits the size of a message and
 * the time on a worker thread. Thread-safe; the methods that return no future block.
 *
 * <p>A status stays in its node's memory. If it were replicated, one release to 100,000 instances would cause as many writes on every
 * node. A leader that held them all would have to collect them again after each failover.
 */
public final class InstanceDirectory {
    static final int SLICE_INSTANCES = 10_000;
    static final int RESPONSE_BYTES_MAX = 2 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(InstanceDirectory.class);

    private final Instances local;
    private final InstancePeers peers;
    private final KeyspaceClient store;
    private final ImpactAnalyzer impact;
    private final Executor workers;
    private final Executor tasks;

    /** The result for some instances of a node. */
    public record Part<R>(String node, R result) {}

    /**
     * The instances to query.
     *
     * @param affectedBy only the instances that a change of these files would affect; empty for all
     * @param rollout the rollout that makes that change; 0 for none
     */
    public record Selection(InstanceScope scope, List<Coordinate> affectedBy, long rollout) {
        public Selection(InstanceScope scope, List<Coordinate> affectedBy) {
            this(scope, affectedBy, 0);
        }

        /** Selects all instances of an application, or of the environment if the application is empty. */
        public static Selection of(String environment, String application) {
            return new Selection(new InstanceScope(environment, application), List.of());
        }

        public Selection onlyAffectedBy(List<Coordinate> files) {
            return new Selection(scope, files);
        }

        public Selection byRollout(long number) {
            return new Selection(scope, affectedBy, number);
        }
    }

    record SliceRequest(Selection selection, InstanceQuery<?> query, Instances.Cursor from, int limit) {}

    /** Precedes the result in a response. {@code next} is null for the last slice, and {@code limit} is the size to request next. */
    record SliceHeader(InstanceSummary summary, Instances.@Nullable Cursor next, int limit) {}

    private record SliceResult<R>(SliceHeader header, R result) {}

    private record NodeResult<R>(InstanceSummary summary, List<Part<R>> parts) {}

    /** @param tasks runs each task that waits on a virtual thread */
    public InstanceDirectory(
            Instances local, InstancePeers peers, Keyspace keyspace, Executor workers, Executor tasks) {
        this.local = local;
        this.peers = peers;
        this.store = new KeyspaceClient(keyspace);
        this.impact = new ImpactAnalyzer(keyspace, local.memory().files(), workers);
        this.workers = workers;
        this.tasks = tasks;
    }

    /** Returns the directory of a single node that evaluates queries on the calling thread. */
    public static InstanceDirectory ofSingleNode(Keyspace keyspace, Clock clock) {
        Instances local = new Instances("n1", clock, MemoryBudget.ofHeap());
        return new InstanceDirectory(local, InstancePeers.NONE, keyspace, Runnable::run, Runnable::run);
    }

    /** Returns the instances of this node. */
    public Instances local() {
        return local;
    }

    /** Returns the announced voters of a scope, as far as this node has applied the log. */
    public VoterRoster readRoster(InstanceScope scope, Map<String, Boolean> others) {
        return AnnouncedNodes.read(store, scope, ReadLevel.STALE).toRoster(local.node(), others);
    }

    /** See {@link InstancePeers#listDeparted}. */
    public Set<InstanceRef> listDeparted(String environment) {
        return peers.listDeparted(environment);
    }

    /** Returns the instances of an application on all nodes. */
    public FleetView<List<InstanceRecord>> listRecords(String environment, String application, ReadLevel level) {
        return listRecords(Selection.of(environment, application), level);
    }

    FleetView<List<InstanceRecord>> listRecords(Selection selection, ReadLevel level) {
        return runQuery(selection, new InstanceQuery.Statuses(), level)
                .map(parts -> parts.stream()
                        .flatMap(part -> Arrays.stream(part.result))
                        .sorted(InstancePage.INSTANCE_ORDER)
                        .toList());
    }

    /** Runs a query. The level applies to the list of nodes; each node responds with its current state. */
    public <R> FleetView<List<Part<R>>> runQuery(Selection selection, InstanceQuery<R> query, ReadLevel level) {
        return queryNodes(selection, level, new ResultMemory<>(query, UnaryOperator.identity()));
    }

    /** Starts {@link #runQuery} in the background. */
    public <R> CompletableFuture<FleetView<List<Part<R>>>> query(
            Selection selection, InstanceQuery<R> query, ReadLevel level) {
        return query(selection, query, level, UnaryOperator.identity());
    }

    /** Starts a query, and retains only what {@code compact} returns for each slice. Worker threads call it concurrently. */
    public <R> CompletableFuture<FleetView<List<Part<R>>>> query(
            Selection selection, InstanceQuery<R> query, ReadLevel level, UnaryOperator<R> compact) {
        return CompletableFuture.supplyAsync(
                () -> queryNodes(selection, level, new ResultMemory<>(query, compact)), tasks);
    }

    private <R> FleetView<List<Part<R>>> queryNodes(Selection selection, ReadLevel level, ResultMemory<R> memory) {
        AnnouncedNodes announced = AnnouncedNodes.read(store, selection.scope, level);
        Map<String, Boolean> others = peers.listOthers();
        Map<String, CompletableFuture<NodeResult<R>>> calls = new TreeMap<>();
        for (String node : others.keySet())
            if (announced.holdsLease(node))
                calls.put(node, CompletableFuture.supplyAsync(() -> queryNode(node, selection, memory), tasks));
        calls.put(
                local.node(),
                CompletableFuture.supplyAsync(() -> queryNode(local.node(), selection, memory), Runnable::run));
        try (memory.held) {
            calls.values().forEach(call -> Futures.await(call.handle((_, _) -> true)));
        }

        List<Part<R>> parts = new ArrayList<>();
        Map<String, InstanceSummary> responses = new HashMap<>();
        calls.forEach((node, call) -> {
            if (call.isCompletedExceptionally() && !memory.refused && !node.equals(local.node())) {
                LOG.debug("event=instances-not-read node={}", node, call.exceptionNow());
                return;
            }
            NodeResult<R> result = Futures.await(call);
            parts.addAll(result.parts);
            responses.put(node, result.summary);
        });
        return announced.toView(parts, responses, others);
    }

    private <R> NodeResult<R> queryNode(String node, Selection selection, ResultMemory<R> memory) {
        List<Part<R>> parts = new ArrayList<>();
        var request =
                new SliceRequest(selection, memory.query, Instances.Cursor.startOf(selection.scope), SLICE_INSTANCES);
        while (true) {
            SliceResult<R> slice = node.equals(local.node())
                    ? evaluateSlice(request, request.limit, memory)
                    : fetchSlice(node, request, memory);
            parts.add(new Part<>(node, slice.result));
            Instances.Cursor next = slice.header.next;
            if (next == null) return new NodeResult<>(slice.header.summary, parts);
            request = new SliceRequest(selection, memory.query, next, slice.header.limit);
        }
    }

    /** Responds to the request of another node. Tries smaller slices until the result fits in the memory budget and in a message. */
    public Bytes respond(Bytes message) {
        SliceRequest request = Records.read(message, SliceRequest.class);
        for (int limit = request.limit; ; limit = Math.max(1, limit / 4)) {
            Optional<Bytes> response = encodeSlice(request, request.query, limit);
            if (response.isPresent()) return response.get();
        }
    }

    private <R> Optional<Bytes> encodeSlice(SliceRequest request, InstanceQuery<R> query, int limit) {
        ResultMemory<R> memory = new ResultMemory<>(query, UnaryOperator.identity());
        try (memory.held) {
            SliceResult<R> slice = evaluateSlice(request, limit, memory);
            return BlockingCalls.runOn(
                    workers, () -> encode(slice, limit == 1 ? Integer.MAX_VALUE : RESPONSE_BYTES_MAX));
        } catch (AttuneException e) {
            if (memory.refused && limit > 1) return Optional.empty();
            throw e;
        }
    }

    private static Optional<Bytes> encode(SliceResult<?> slice, int bytesMax) {
        Bytes header = new Encoder().text(Records.write(slice.header).toUtf8()).toBytes();
        return Records.write(slice.result, bytesMax).map(header::concat);
    }

    private <R> SliceResult<R> fetchSlice(String node, SliceRequest request, ResultMemory<R> memory) {
        Bytes response = Futures.await(peers.call(node, Records.write(request)));
        Runnable release = memory.hold(response);
        try {
            return BlockingCalls.runOn(workers, () -> decode(response, memory.query, memory.compact));
        } finally {
            release.run();
        }
    }

    private static <R> SliceResult<R> decode(Bytes response, InstanceQuery<R> query, UnaryOperator<R> compact) {
        Decoder in = new Decoder(response.unsafeArray());
        SliceHeader header = Records.read(Bytes.utf8(in.text()), SliceHeader.class);
        return new SliceResult<>(header, compact.apply(Records.read(Bytes.wrap(in.rest()), query.resultType())));
    }

    private <R> SliceResult<R> evaluateSlice(SliceRequest request, int limit, ResultMemory<R> memory) {
        Selection selection = request.selection;
        InstanceSummary summary = new InstanceSummary(local.count(selection.scope), local.run());
        long rollCall = memory.query instanceof InstanceQuery.Ids ids ? ids.rollCall() : 0;
        Instances.Slice slice = local.slice(selection.scope, request.from, limit, rollCall);
        List<InstanceRecord> selected = selection.affectedBy.isEmpty()
                ? slice.records()
                : Futures.await(impact.findTouched(selection.affectedBy, selection.rollout, slice.records()));
        R result =
                BlockingCalls.runOn(workers, () -> memory.compact.apply(memory.query.evaluate(selected, memory::add)));
        return new SliceResult<>(new SliceHeader(summary, slice.next(), limit), result);
    }

    /** Counts the results of one query. */
    private final class ResultMemory<R> {
        private static final int DECODED_WEIGHT = 3;

        private final MemoryPool share = local.memory().responses();
        private final Reservation held = share.reservation();
        private final InstanceQuery<R> query;
        private final UnaryOperator<R> compact;
        private long bytes;
        private volatile boolean refused;

        ResultMemory(InstanceQuery<R> query, UnaryOperator<R> compact) {
            this.query = query;
            this.compact = compact;
        }

        /** Reserves memory until the query ends. It does so in steps, so that a small result is never refused. */
        synchronized void add(long more) {
            bytes += more;
            try {
                if (bytes - held.bytes() > MemoryPool.SMALL_BYTES) InstanceSizes.reserveList(held, bytes);
            } catch (AttuneException e) {
                throw noteRefusal(e);
            }
        }

        /** Counts the response of another node before it waits for a worker. Run the result after decoding. */
        Runnable hold(Bytes response) {
            if (query instanceof InstanceQuery.Statuses
                    || query instanceof InstanceQuery.Search
                    || query instanceof InstanceQuery.ReadKeys) {
                add((long) DECODED_WEIGHT * response.size());
                return () -> {};
            }
            byte[] array = response.unsafeArray();
            try {
                // Rollouts depend on the ids, which are therefore never refused.
                return query instanceof InstanceQuery.Ids || share.hasRoom(array)
                        ? share.hold(array)
                        : share.holdBeyondLimit(array);
            } catch (AttuneException e) {
                throw noteRefusal(e);
            }
        }

        private AttuneException noteRefusal(AttuneException refusal) {
            refused = true;
            return refusal;
        }
    }
}
