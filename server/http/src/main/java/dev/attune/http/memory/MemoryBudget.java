package dev.attune.http.memory;

import java.util.List;
import java.util.function.LongSupplier;

/**
 * The memory that a node spends on its clients, divided into pools. Thread-safe.
 *
 * <p>The goal is that no permitted request ends the node, and that small requests are served while large ones wait or are refused. The
 * accounting is best effort: sizes are generous estimates, small objects are not counted, and the pools leave the garbage collector room
 * to work in. Three mechanisms work together:
 *
 * <ol>
 *   <li><b>Input limits</b> restrict what one request can need. They are checked where the input is read.
 *   <li><b>Pools</b> restrict what all requests hold together. Four serve the traffic: {@code connections} for what lasts as long as a
 *       client is connected, {@code requests} for work in progress, {@code responses} for what clients have not yet received, and {@code
 *       files} for the cache of parsed files. Rollouts and application metrics have a pool each, so that traffic cannot displace them.
 *       Connections cannot be evicted, so they come first, and the other pools divide what is left.
 *   <li><b>Permits</b> restrict how many heavy requests run at once. The size of such a request is not known in advance, because a small
 *       file can expand when it is parsed. See {@code RequestMemory}.
 * </ol>
 *
 * <p>Within a pool, work that has come further has a higher ceiling. New request bodies are refused before the writes of accepted requests
 * are, and new subscriptions before an operator's connection is. A full pool therefore drains instead of blocking itself.
 */
public final class MemoryBudget {
    /** A read is counted at this multiple of its size, for the copies that encoding the response makes. */
    public static final int READ_WEIGHT = 4;

    /** The weight of a result that may be sent as JSON text, in which one byte can take six. */
    public static final int JSON_WEIGHT = 8;

    /** Parsing a request body and writing the result takes about this multiple of its size. */
    public static final int PARSE_WEIGHT = 8;

    // The state file's cache, recent history, the log's buffers and an idle node.
    private static final long FIXED_BYTES = 64L << 20;

    private static final long STEP_BYTES = 4 << 20;
    private static final long BYTES_PER_PERMIT = 160L << 20;

    private final MemoryPool connections;
    private final MemoryPool subscriptions;
    private final MemoryPool writes;
    private final MemoryPool bodies;
    private final MemoryPool parsing;
    private final MemoryPool lightRequests;
    private final MemoryPool responses;
    private final MemoryPool files;
    private final MemoryPool rollouts;
    private final MemoryPool signals;
    private final PermitQueue permits;
    private final PermitQueue backgroundPermit = new PermitQueue(() -> 1);
    private final PermitQueue oversizePermit = new PermitQueue(() -> 1);

    /** @param total returns the size of the budget, which may change */
    public MemoryBudget(LongSupplier total) {
        connections = new MemoryPool("connections", total).upTo(65);
        subscriptions = connections.upTo(92);
        rollouts = new MemoryPool("rollouts", total).upTo(10);

        // In steps, so that the limits do not change with every connection.
        LongSupplier rest = () -> Math.max(
                total.getAsLong() / 8,
                total.getAsLong() - (connections.used() + rollouts.used()) / STEP_BYTES * STEP_BYTES);
        writes = new MemoryPool("requests", rest, total).upTo(25);
        bodies = writes.upTo(75);
        parsing = writes.upTo(48);
        lightRequests = writes.upTo(36);
        responses = new MemoryPool("responses", rest, total).upTo(25);
        files = new MemoryPool("files", rest, total).upTo(20);
        signals = new MemoryPool("signals", rest, total).upTo(15);
        permits = new PermitQueue(() -> Math.max(1, rest.getAsLong() / BYTES_PER_PERMIT));
    }

    /** Returns the budget of this JVM's heap, which shrinks as the key index grows. */
    public static MemoryBudget ofHeap(LongSupplier indexBytes) {
        long heap = Runtime.getRuntime().maxMemory();
        return new MemoryBudget(() -> Math.max(heap / 4, heap - FIXED_BYTES - indexBytes.getAsLong()));
    }

    /** Returns the budget of this JVM's heap, for a process without a key index. */
    public static MemoryBudget ofHeap() {
        return ofHeap(() -> 0);
    }

    /** Returns the pools, each with its highest ceiling. */
    public List<MemoryPool> pools() {
        return List.of(connections, writes, responses, files, rollouts, signals);
    }

    /** Returns the {@code connections} pool, for client connections. */
    public MemoryPool connections() {
        return connections;
    }

    /** Returns the {@code connections} pool, for subscriptions, watches, streams, instance statuses and lists of subscribed files. */
    public MemoryPool subscriptions() {
        return subscriptions;
    }

    /** Returns the {@code requests} pool, for writes on their way through the log, and releases on their way to subscribers. */
    public MemoryPool writes() {
        return writes;
    }

    /** Returns the {@code requests} pool, for request bodies and messages from their first byte to their response. */
    public MemoryPool requests() {
        return bodies;
    }

    /** Returns the {@code requests} pool, for the decoded form of SDK calls, exported metrics and transactions. */
    public MemoryPool parsing() {
        return parsing;
    }

    /** Returns the {@code responses} pool: read results, and responses and stream messages that clients have not yet received. */
    public MemoryPool responses() {
        return responses;
    }

    /** Returns the {@code files} pool: parsed files, and the updates that are made of them for subscribers. */
    public MemoryPool files() {
        return files;
    }

    /** Returns the {@code rollouts} pool: the rollouts that are running or queued. */
    public MemoryPool rollouts() {
        return rollouts;
    }

    /** Returns the {@code signals} pool: the metrics and log lines that applications report. */
    public MemoryPool signals() {
        return signals;
    }

    /** Returns how many heavy requests are waiting for a permit. */
    public int countWaitingRequests() {
        return permits.countWaiting() + backgroundPermit.countWaiting() + oversizePermit.countWaiting();
    }

    /** Returns the largest result of one read. */
    public long readBytesMax() {
        return responses.idleLimit() / READ_WEIGHT;
    }

    /** Returns the pool of the requests that need no permit. */
    public MemoryPool lightRequests() {
        return lightRequests;
    }

    /** Returns the permits of heavy requests. */
    public PermitQueue permits() {
        return permits;
    }

    /** Returns the one permit of the automatic steps of rollouts. */
    public PermitQueue backgroundPermit() {
        return backgroundPermit;
    }

    /** Returns the one permit that the largest requests need as well. */
    public PermitQueue oversizePermit() {
        return oversizePermit;
    }
}
