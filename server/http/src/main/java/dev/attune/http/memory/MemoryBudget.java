package dev.attune.http.memory;

import java.util.List;
import java.util.function.LongSupplier;

/**
 * Divides the heap that the key index leaves free into shares. The shares add up to less than the whole, so that the garbage collector
 * has space to work in. Thread-safe.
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

    private final MemoryShare requests;
    private final MemoryShare parsing;
    private final MemoryShare writes;
    private final MemoryShare responses;
    private final MemoryShare files;
    private final MemoryShare updates;
    private final MemoryShare signals;
    private final BulkRequestQueue bulkRequests;

    /** @param bytes returns the size of the budget, which may change */
    public MemoryBudget(LongSupplier bytes) {
        requests = share("requests", bytes, 12);
        parsing = share("parsing", bytes, 12);
        writes = share("writes", bytes, 6);
        responses = share("responses", bytes, 25);
        files = share("files", bytes, 20);
        updates = share("updates", bytes, 2);
        signals = share("signals", bytes, 15);
        bulkRequests = new BulkRequestQueue(bytes);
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

    private static MemoryShare share(String name, LongSupplier bytes, int percent) {
        return new MemoryShare(name, () -> bytes.getAsLong() / 100 * percent);
    }

    /** Request bodies and gRPC messages, from their first byte to their response. */
    public MemoryShare requests() {
        return requests;
    }

    /** What handlers make of large request bodies. */
    public MemoryShare parsing() {
        return parsing;
    }

    /** Commands on their way through the log, and their results. */
    public MemoryShare writes() {
        return writes;
    }

    /** Read results, and responses and stream messages that clients have not yet received. */
    public MemoryShare responses() {
        return responses;
    }

    /** Parsed files, and the updates that are made of them for subscribers. */
    public MemoryShare files() {
        return files;
    }

    /** New releases that wait to be parsed for subscribers. */
    public MemoryShare updates() {
        return updates;
    }

    /** The metrics and log lines that applications report. */
    public MemoryShare signals() {
        return signals;
    }

    public BulkRequestQueue bulkRequests() {
        return bulkRequests;
    }

    /** Returns the largest result of one read. */
    public long readBytesMax() {
        return responses.limit() / READ_WEIGHT;
    }

    public List<MemoryShare> shares() {
        return List.of(requests, parsing, writes, responses, files, updates, signals);
    }
}
