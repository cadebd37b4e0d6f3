package dev.attune.services.instances;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.config.record.Records;
import dev.attune.http.Problems;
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
import dev.attune.services.base.keyspace.Keyspace;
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
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an {@link InstanceQuery} on every node that serves instances. A node evaluates the query in slices, which limits the size of a message and
 * the time on a worker thread. Thread-safe; never blocks.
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
    private final Keyspace keyspace;
    private final ImpactAnalyzer impact;
    private final Executor workers;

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

    public InstanceDirectory(
            Instances local, InstancePeers peers, Keyspace keyspace, Executor workers, MemoryBudget memory) {
        this.local = local;
        this.peers = peers;
        this.keyspace = keyspace;
        this.impact = new ImpactAnalyzer(keyspace, memory.files(), workers);
        this.workers = workers;
    }

    /** Returns the directory of a single node that evaluates queries on the calling thread. */
    public static InstanceDirectory ofSingleNode(Keyspace keyspace, Clock clock) {
        return new InstanceDirectory(
                new Instances("n1", clock, MemoryBudget.ofHeap()),
                InstancePeers.NONE,
                keyspace,
                Runnable::run,
                MemoryBudget.ofHeap());
    }

    /** Returns the instances of this node. */
    public Instances local() {
        return local;
    }

    /** Returns the announced voters of a scope, as far as this node has applied the log. */
    public CompletableFuture<VoterRoster> readRoster(InstanceScope scope, Map<String, Boolean> others) {
        return AnnouncedNodes.read(keyspace, scope, ReadLevel.STALE)
                .thenApply(announced -> announced.toRoster(local.node(), others));
    }

    /** See {@link InstancePeers#listDeparted}. */
    public CompletableFuture<Set<InstanceRef>> listDeparted(String environment) {
        return peers.listDeparted(environment);
    }

    /** Returns the instances of an application on all nodes. */
    public CompletableFuture<FleetView<List<InstanceRecord>>> list(
            String environment, String application, ReadLevel level) {
        return list(Selection.of(environment, application), level);
    }

    CompletableFuture<FleetView<List<InstanceRecord>>> list(Selection selection, ReadLevel level) {
        var memory = new ResultMemory<>(new InstanceQuery.Statuses(), UnaryOperator.identity());

        return queryNodes(selection, level, memory)
                .whenComplete((done, failure) -> memory.held.close())
                .thenApply(view -> view.map(parts -> parts.stream()
                        .flatMap(part -> Arrays.stream(part.result))
                        .sorted(InstancePage.INSTANCE_ORDER)
                        .toList()));
    }

    /** Runs a query. The level applies to the list of nodes; each node responds with its current state. */
    public <R> CompletableFuture<FleetView<List<Part<R>>>> query(
            Selection selection, InstanceQuery<R> query, ReadLevel level) {
        return query(selection, query, level, UnaryOperator.identity());
    }

    /** Runs a query, and retains only what {@code compact} returns for each slice. Worker threads call it concurrently. */
    public <R> CompletableFuture<FleetView<List<Part<R>>>> query(
            Selection selection, InstanceQuery<R> query, ReadLevel level, UnaryOperator<R> compact) {
        ResultMemory<R> memory = new ResultMemory<>(query, compact);
        return queryNodes(selection, level, memory).whenComplete((done, failure) -> memory.held.close());
    }

    private <R> CompletableFuture<FleetView<List<Part<R>>>> queryNodes(
            Selection selection, ReadLevel level, ResultMemory<R> memory) {
        InstanceQuery<R> query = memory.query;
        CompletableFuture<FleetView<List<Part<R>>>> view = AnnouncedNodes.read(keyspace, selection.scope, level)
                .thenComposeAsync(
                        announced -> {
                            Map<String, Boolean> others = peers.listOthers();
                            Map<String, CompletableFuture<Optional<NodeResult<R>>>> calls = new TreeMap<>();
                            for (String node : others.keySet())
                                if (announced.holdsLease(node))
                                    calls.put(
                                            node,
                                            queryNode(node, selection, query, memory)
                                                    .exceptionally(failure -> {
                                                        if (memory.refused)
                                                            throw new CompletionException(Problems.unwrap(failure));
                                                        LOG.debug("event=instances-not-read node={}", node, failure);
                                                        return Optional.empty();
                                                    }));
                            calls.put(local.node(), queryNode(local.node(), selection, query, memory));
                            return CompletableFuture.allOf(calls.values().toArray(CompletableFuture[]::new))
                                    .thenApply(done -> {
                                        List<Part<R>> parts = new ArrayList<>();
                                        Map<String, InstanceSummary> responses = new HashMap<>();
                                        calls.forEach(
                                                (node, call) -> call.join().ifPresent(result -> {
                                                    parts.addAll(result.parts);
                                                    responses.put(node, result.summary);
                                                }));
                                        return announced.toView(parts, responses, others);
                                    });
                        },
                        workers);
        return view;
    }

    private <R> CompletableFuture<Optional<NodeResult<R>>> queryNode(
            String node, Selection selection, InstanceQuery<R> query, ResultMemory<R> memory) {
        SliceRequest first =
                new SliceRequest(selection, query, Instances.Cursor.startOf(selection.scope), SLICE_INSTANCES);
        return querySlices(node, first, query, new ArrayList<>(), memory).thenApply(Optional::of);
    }

    private <R> CompletableFuture<NodeResult<R>> querySlices(
            String node, SliceRequest request, InstanceQuery<R> query, List<Part<R>> parts, ResultMemory<R> memory) {
        CompletableFuture<SliceResult<R>> call = node.equals(local.node())
                ? evaluateSlice(request, query, request.limit, memory)
                : peers.call(node, Records.write(request)).thenCompose(response -> receive(response, query, memory));
        return call.thenCompose(slice -> {
            parts.add(new Part<>(node, slice.result));
            Instances.Cursor next = slice.header.next;
            if (next == null) return completedFuture(new NodeResult<>(slice.header.summary, parts));
            return querySlices(
                    node, new SliceRequest(request.selection, query, next, slice.header.limit), query, parts, memory);
        });
    }

    /** Responds to the request of another node. */
    public CompletableFuture<Bytes> respond(Bytes message) {
        return CompletableFuture.supplyAsync(() -> Records.read(message, SliceRequest.class), workers)
                .thenCompose(request -> respond(request, request.query, request.limit));
    }

    /** Tries smaller slices until the result fits in the memory budget and in a message. */
    private <R> CompletableFuture<Bytes> respond(SliceRequest request, InstanceQuery<R> query, int limit) {
        ResultMemory<R> memory = new ResultMemory<>(query, UnaryOperator.identity());
        return evaluateSlice(request, query, limit, memory)
                .thenApply(slice -> encode(slice, limit == 1 ? Integer.MAX_VALUE : RESPONSE_BYTES_MAX))
                .whenComplete((done, failure) -> memory.held.close())
                .exceptionally(failure -> {
                    if (memory.refused && limit > 1) return Optional.empty();
                    throw new CompletionException(Problems.unwrap(failure));
                })
                .thenCompose(response -> response.isPresent()
                        ? completedFuture(response.get())
                        : respond(request, query, Math.max(1, limit / 4)));
    }

    private static Optional<Bytes> encode(SliceResult<?> slice, int bytesMax) {
        Bytes header = new Encoder().text(Records.write(slice.header).toUtf8()).toBytes();
        return Records.write(slice.result, bytesMax).map(header::concat);
    }

    private <R> CompletableFuture<SliceResult<R>> receive(
            Bytes response, InstanceQuery<R> query, ResultMemory<R> memory) {
        Runnable release = memory.hold(response);
        return CompletableFuture.supplyAsync(() -> decode(response, query, memory.compact), workers)
                .whenComplete((done, failure) -> release.run());
    }

    private static <R> SliceResult<R> decode(Bytes response, InstanceQuery<R> query, UnaryOperator<R> compact) {
        Decoder in = new Decoder(response.unsafeArray());
        SliceHeader header = Records.read(Bytes.utf8(in.text()), SliceHeader.class);
        return new SliceResult<>(header, compact.apply(Records.read(Bytes.wrap(in.rest()), query.resultType())));
    }

    private <R> CompletableFuture<SliceResult<R>> evaluateSlice(
            SliceRequest request, InstanceQuery<R> query, int limit, ResultMemory<R> memory) {
        InstanceSummary summary = new InstanceSummary(local.count(request.selection.scope), local.run());
        long rollCall = query instanceof InstanceQuery.Ids ids ? ids.rollCall() : 0;
        Instances.Slice slice = local.slice(request.selection.scope, request.from, limit, rollCall);
        return evaluate(request.selection, query, slice.records(), memory)
                .thenApply(result -> new SliceResult<>(new SliceHeader(summary, slice.next(), limit), result));
    }

    private <R> CompletableFuture<R> evaluate(
            Selection selection, InstanceQuery<R> query, List<InstanceRecord> records, ResultMemory<R> memory) {
        CompletableFuture<List<InstanceRecord>> selected = selection.affectedBy.isEmpty()
                ? completedFuture(records)
                : impact.findTouched(selection.affectedBy, selection.rollout, records);
        return selected.thenApplyAsync(each -> memory.compact.apply(query.evaluate(each, memory::add)), workers);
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
