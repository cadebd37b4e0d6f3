package dev.attune.centre.instances;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.attune.centre.keyspace.Keyspace;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.centre.policies.InstanceReader;
import dev.attune.centre.subscribe.ImpactAnalyzer;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.config.record.Records;
import dev.attune.http.Problems;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.ReadAccount;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an {@link InstanceQuery} on every node that serves instances. A node evaluates the query in slices, which limits the size of a message and
 * the time on a worker thread. The instances of nodes of an earlier version come from the store. Thread-safe; never blocks.
 */
public final class InstanceDirectory implements InstanceReader {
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
     */
    public record Selection(InstanceScope scope, List<Coordinate> affectedBy) {
        /** Selects all instances of an application, or of the environment if the application is empty. */
        public static Selection of(String environment, String application) {
            return new Selection(new InstanceScope(environment, application), List.of());
        }

        public Selection onlyAffectedBy(List<Coordinate> files) {
            return new Selection(scope, files);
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

    @Override
    public CompletableFuture<FleetView<List<InstanceRecord>>> list(
            String environment, String application, ReadLevel level) {
        return list(Selection.of(environment, application), level);
    }

    CompletableFuture<FleetView<List<InstanceRecord>>> list(Selection selection, ReadLevel level) {
        return query(selection, new InstanceQuery.Statuses(), level)
                .thenApply(view -> view.map(parts -> parts.stream()
                        .flatMap(part -> Arrays.stream(part.result))
                        .sorted(InstancePage.INSTANCE_ORDER)
                        .toList()));
    }

    /** Runs a query. The level applies to the list of nodes; each node responds with its current state. */
    public <R> CompletableFuture<FleetView<List<Part<R>>>> query(
            Selection selection, InstanceQuery<R> query, ReadLevel level) {
        ResultMemory memory = new ResultMemory(query);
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
                                    .thenCombine(
                                            evaluate(selection, query, announced.decodeRecordsOfOlderNodes()),
                                            (done, stored) -> {
                                                List<Part<R>> parts = new ArrayList<>(List.of(new Part<>("", stored)));
                                                Map<String, InstanceSummary> responses = new HashMap<>();
                                                calls.forEach((node, call) -> call.join()
                                                        .ifPresent(result -> {
                                                            parts.addAll(result.parts);
                                                            responses.put(node, result.summary);
                                                        }));
                                                return announced.toView(parts, responses, others);
                                            });
                        },
                        workers);
        return ReadAccount.propagate(view).whenComplete((done, failure) -> memory.held.close());
    }

    private <R> CompletableFuture<Optional<NodeResult<R>>> queryNode(
            String node, Selection selection, InstanceQuery<R> query, ResultMemory memory) {
        SliceRequest first =
                new SliceRequest(selection, query, Instances.Cursor.startOf(selection.scope), SLICE_INSTANCES);
        return querySlices(node, first, query, new ArrayList<>(), memory).thenApply(Optional::of);
    }

    private <R> CompletableFuture<NodeResult<R>> querySlices(
            String node, SliceRequest request, InstanceQuery<R> query, List<Part<R>> parts, ResultMemory memory) {
        CompletableFuture<SliceResult<R>> call = node.equals(local.node())
                ? evaluateSlice(request, query, request.limit)
                : peers.call(node, Records.write(request))
                        .thenApplyAsync(response -> decode(memory.count(response), query), workers);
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
                .thenCompose(request -> respond(request, request.limit));
    }

    private CompletableFuture<Bytes> respond(SliceRequest request, int limit) {
        return evaluateSlice(request, request.query, limit).thenCompose(slice -> {
            Optional<Bytes> result = Records.write(slice.result, limit == 1 ? Integer.MAX_VALUE : RESPONSE_BYTES_MAX);
            if (result.isEmpty()) return respond(request, Math.max(1, limit / 4));
            byte[] header =
                    new Encoder().text(Records.write(slice.header).toUtf8()).toArray();
            return completedFuture(Bytes.wrap(header).concat(result.get()));
        });
    }

    private static <R> SliceResult<R> decode(Bytes response, InstanceQuery<R> query) {
        Decoder in = new Decoder(response.unsafeArray());
        SliceHeader header = Records.read(Bytes.utf8(in.text()), SliceHeader.class);
        return new SliceResult<>(header, Records.read(Bytes.wrap(in.rest()), query.resultType()));
    }

    private <R> CompletableFuture<SliceResult<R>> evaluateSlice(
            SliceRequest request, InstanceQuery<R> query, int limit) {
        InstanceSummary summary = new InstanceSummary(local.count(request.selection.scope), local.run());
        Instances.Slice slice = local.slice(request.selection.scope, request.from, limit);
        return evaluate(request.selection, query, slice.records())
                .thenApply(result -> new SliceResult<>(new SliceHeader(summary, slice.next(), limit), result));
    }

    private <R> CompletableFuture<R> evaluate(
            Selection selection, InstanceQuery<R> query, List<InstanceRecord> records) {
        CompletableFuture<List<InstanceRecord>> selected = selection.affectedBy.isEmpty()
                ? completedFuture(records)
                : impact.findTouched(selection.affectedBy, records);
        return selected.thenApplyAsync(query::evaluate, workers);
    }

    /** Counts the instance records that other nodes return for one query. Rollouts and policies depend on other queries, which are never refused. */
    private final class ResultMemory {
        private static final int DECODED_WEIGHT = 3;

        private final Reservation held = local.memory().responses().reservation();
        private final boolean hasRecords;
        private volatile boolean refused;

        ResultMemory(InstanceQuery<?> query) {
            hasRecords = query instanceof InstanceQuery.Statuses || query instanceof InstanceQuery.Search;
        }

        synchronized Bytes count(Bytes response) {
            try {
                if (hasRecords) InstanceSizes.reserveList(held, held.bytes() + (long) DECODED_WEIGHT * response.size());
                return response;
            } catch (AttuneException e) {
                refused = true;
                throw e;
            }
        }
    }
}
