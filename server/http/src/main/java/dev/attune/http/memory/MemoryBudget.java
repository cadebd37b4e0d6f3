package dev.attune.http.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Divides the heap that the key index leaves free into shares. Most of them count generous multiples of what they hold, which leaves the garbage
 * collector space to work in. Thread-safe.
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
    // An edit holds several versions of a file.
    private static final long DOCUMENT_BYTES_MIN = 28L << 20;
    private static final long STEP_BYTES = 4 << 20;
    private static final int LASTING_PERCENT = 60;

    private final MemoryShare requests;
    private final MemoryShare parsing;
    private final MemoryShare writes;
    private final MemoryShare reads;
    private final MemoryShare responses;
    private final MemoryShare files;
    private final MemoryShare updates;
    private final MemoryShare signals;
    private final MemoryShare exports;
    private final MemoryShare scrapes;
    private final MemoryShare subscriptions;
    private final MemoryShare instances;
    private final MemoryShare connections;
    private final MemoryShare catalog;
    private final MemoryShare rollouts;
    private final List<MemoryShare> shares;
    private final MemoryShare documents;
    private final MemoryShare bulk;
    private final MemoryShare settings;
    private final AtomicLong peerBytesMax = new AtomicLong();
    private final MemoryShare peers = new MemoryShare("peers", peerBytesMax::get);
    private final Reservation peerQueues = peers.reservation();
    private final BulkRequestQueue bulkRequests;
    private final BulkRequestQueue bulkWrites;
    private final BulkRequestQueue rolloutSteps;

    /** @param total returns the size of the budget, which may change */
    public MemoryBudget(LongSupplier total) {
        // Stored settings cannot be refused or evicted, so they come first. Writes of settings have their own limits.
        settings = new MemoryShare("settings", () -> total.getAsLong() / 2);
        LongSupplier bytes =
                () -> total.getAsLong() - Math.min(settings.limit(), settings.used() / STEP_BYTES * STEP_BYTES);
        List<MemoryShare> lasting = new ArrayList<>();
        // The higher total lets an operator connect and roll out when the others are full.
        connections = addLasting(lasting, "connections", bytes, 55, LASTING_PERCENT + 5);
        subscriptions = addLasting(lasting, "subscriptions", bytes, 30, LASTING_PERCENT);
        instances = addLasting(lasting, "instances", bytes, 12, LASTING_PERCENT);
        catalog = addLasting(lasting, "catalog", bytes, 35, LASTING_PERCENT);
        rollouts = addLasting(lasting, "rollouts", bytes, 10, LASTING_PERCENT + 5);
        // In steps, so that the limits do not change with every connection.
        LongSupplier rest =
                () -> Math.max(bytes.getAsLong() / 8, bytes.getAsLong() - sumUsed(lasting) / STEP_BYTES * STEP_BYTES);
        // Requests that wait for a retry hold these two shares, so they would wait for each other.
        requests = share("requests", bytes, rest, 12, true);
        parsing = share("parsing", bytes, rest, 12, true);
        writes = share("writes", bytes, rest, 6);

        responses = share("responses", bytes, rest, 25);
        files = share("files", bytes, rest, 20);
        updates = share("updates", bytes, rest, 2);
        signals = share("signals", bytes, rest, 15);
        exports = share("exports", bytes, rest, 4);
        scrapes = share("scrapes", bytes, rest, 4);
        List<MemoryShare> fixed =
                List.of(requests, parsing, writes, responses, files, updates, signals, exports, scrapes);
        LongSupplier unused = () -> Math.max(0, rest.getAsLong() - sumUsed(fixed) - peers.used());
        reads = new MemoryShare("reads", () -> Math.min(rest.getAsLong() / 100 * 12, unused.getAsLong()));
        bulk = new MemoryShare(
                "bulk",
                () -> Math.max(0, Math.min(rest.getAsLong() / 2, unused.getAsLong() - reads.used())),
                () -> bytes.getAsLong() / 2,
                false);
        documents = new MemoryShare(
                "documents",
                () -> Math.max(
                        DOCUMENT_BYTES_MIN,
                        Math.min(rest.getAsLong() / 4, unused.getAsLong() - reads.used() - bulk.used())));
        shares = Stream.of(List.of(settings), lasting, fixed, List.of(peers, reads, bulk, documents))
                .flatMap(List::stream)
                .toList();
        bulkRequests = new BulkRequestQueue(bulk);
        bulkWrites = new BulkRequestQueue(bulk);
        rolloutSteps = new BulkRequestQueue(bulk);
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

    private static MemoryShare share(String name, LongSupplier bytes, LongSupplier rest, int percent) {
        return share(name, bytes, rest, percent, false);
    }

    private static MemoryShare share(
            String name, LongSupplier bytes, LongSupplier rest, int percent, boolean refusesImmediately) {
        return new MemoryShare(
                name,
                () -> rest.getAsLong() / 100 * percent,
                () -> bytes.getAsLong() / 100 * percent,
                refusesImmediately);
    }

    /** Adds a share for long-lived state. It stops growing at its own percentage, or when all such shares together reach the total. */
    private static MemoryShare addLasting(
            List<MemoryShare> lasting, String name, LongSupplier bytes, int percent, int totalPercent) {
        int own = lasting.size();
        LongSupplier limit = () -> {
            long onePercent = bytes.getAsLong() / 100;
            long others = sumUsed(lasting) - lasting.get(own).used();
            return Math.max(onePercent, Math.min(onePercent * percent, onePercent * totalPercent - others));
        };
        lasting.add(new MemoryShare(name, limit, limit, true));
        return lasting.get(own);
    }

    private static long sumUsed(List<MemoryShare> shares) {
        long used = 0;
        for (MemoryShare each : shares) used += each.used();
        return used;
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

    /** The stored data that requests in progress have read. See {@link ReadAccount}. */
    public MemoryShare reads() {
        return reads;
    }

    /** The bulk requests that are running. See {@link BulkRequestQueue}. */
    public MemoryShare bulk() {
        return bulk;
    }

    /** What background tasks keep in memory: stored policies and settings, and the leader's list of instances. */
    public MemoryShare settings() {
        return settings;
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

    /** Decoded OpenTelemetry requests, until the leader has stored them. */
    public MemoryShare exports() {
        return exports;
    }

    /** Scraped responses until they are parsed, and PromQL and metric queries in progress. */
    public MemoryShare scrapes() {
        return scrapes;
    }

    /** The names and release numbers of the files of subscribed applications, which cannot be evicted. */
    public MemoryShare catalog() {
        return catalog;
    }

    /** The rollouts that are running or queued. */
    public MemoryShare rollouts() {
        return rollouts;
    }

    /** Client connections. */
    public MemoryShare connections() {
        return connections;
    }

    /** Open subscriptions, watches and HTTP/2 streams, with their labels, file names, keys and headers. */
    public MemoryShare subscriptions() {
        return subscriptions;
    }

    /** The status of connected instances, and the entries that list the clients of compatibility APIs. */
    public MemoryShare instances() {
        return instances;
    }

    /** The files that requests parse, and the schemas that they compile. */
    public MemoryShare documents() {
        return documents;
    }

    /** Records the use of the send queues to other members. The transport enforces their limit. Call this from one thread. */
    public void recordPeerQueues(long bytes, long bytesMax, long refused) {
        peerBytesMax.set(bytesMax);
        peerQueues.resize(bytes);
        while (peers.refused() < refused) peers.countRefusal();
    }

    BulkRequestQueue bulkRequests() {
        return bulkRequests;
    }

    /** Writes have their own queue, so that a rollback does not wait for searches and timelines. */
    BulkRequestQueue bulkWrites() {
        return bulkWrites;
    }

    /** The steps of running rollouts have their own queue, so that an automatic rollback waits for no request. */
    BulkRequestQueue rolloutSteps() {
        return rolloutSteps;
    }

    /** Returns how many requests are waiting for their turn to read much stored data. */
    public int countWaitingBulkRequests() {
        return bulkRequests.countWaiting() + bulkWrites.countWaiting() + rolloutSteps.countWaiting();
    }

    /** Returns the largest result of one read. */
    public long readBytesMax() {
        return responses.idleLimit() / READ_WEIGHT;
    }

    public List<MemoryShare> shares() {
        return shares;
    }
}
