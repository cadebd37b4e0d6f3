package dev.attune.http;

import dev.attune.access.Principal;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Digests;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An authorized request with its body. Accessors fail with {@code INVALID_ARGUMENT} if their part is malformed or
 * missing. Thread-safe.
 */
public final class Request {
    /** The pseudo-header under which the listener supplies {@link #origin}. No client can send it. */
    static final String ORIGIN = ":origin";

    private final Principal principal;
    private final Route route;
    private final Map<String, String> pathParameters;
    private final Map<String, String> query;
    private final Function<String, Optional<String>> headers;
    private final String address;
    private final RequestMemory memory;
    private final Reservation responseMemory;
    private final WorkerPool workers;
    private final RequestWarnings warnings = new RequestWarnings();
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();
    private final CompletableFuture<Void> parked = new CompletableFuture<>();
    private final CompletableFuture<Void> idleTimeoutSuspended = new CompletableFuture<>();

    private volatile Bytes body;
    private volatile boolean readOnly;

    Request(
            Principal principal,
            RouteTable.Resolution target,
            Map<String, String> query,
            Function<String, Optional<String>> headers,
            Bytes body,
            String address,
            MemoryBudget budget,
            WorkerPool workers) {
        this.workers = workers;
        this.memory = new RequestMemory(budget, this::isReadOnly);
        this.responseMemory = budget.responses().reservation();
        this.principal = principal;
        this.route = Objects.requireNonNull(target.route());
        this.pathParameters = Map.copyOf(target.parameters());
        this.query = Map.copyOf(query);
        this.headers = headers;
        this.body = body;
        this.address = address;
    }

    public Principal principal() {
        return principal;
    }

    public Route route() {
        return route;
    }

    /** Returns a path parameter, decoded once. Refuses malformed UTF-8. */
    public String path(String name) {
        return Percent.text(rawPath(name));
    }

    /** Returns a path parameter as bytes, which need not be UTF-8. */
    public Bytes pathBytes(String name) {
        return Percent.bytes(rawPath(name), false);
    }

    public Optional<String> query(String name) {
        Optional<String> text = queryBytes(name).map(Percent::utf8);
        return route.method().equals("GET") ? text : text.map(value -> FreeTextChecker.checkParameter(name, value));
    }

    /** Returns a query parameter as bytes, which need not be UTF-8. */
    public Optional<Bytes> queryBytes(String name) {
        if (!route.query().containsKey(name)) throw new IllegalArgumentException("query: " + name + " is not declared");
        return Optional.ofNullable(query.get(name)).map(raw -> Percent.bytes(raw, true));
    }

    /** Returns a query parameter as a non-negative integer, or {@code otherwise} if it is absent. */
    public long queryLong(String name, long otherwise) {
        return query(name).map(text -> number(name, text)).orElse(otherwise);
    }

    /** Returns an ISO 8601 query parameter as epoch milliseconds, or {@code otherwise} if it is absent. */
    public long queryTime(String name, long otherwise) {
        String text = query(name).orElse("");
        try {
            return text.isEmpty() ? otherwise : Instant.parse(text).toEpochMilli();
        } catch (DateTimeParseException e) {
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, name + ": not a time (expected: as in 2026-12-24T18:00:00Z)");
        }
    }

    /** True for {@code ?name}, {@code ?name=true}; false for {@code false} and when absent. */
    public boolean queryFlag(String name) {
        String text = query(name).orElse("false");
        if (text.isEmpty() || text.equals("true")) return true;
        if (text.equals("false")) return false;
        throw new AttuneException(ErrorCode.INVALID_ARGUMENT, name + ": not understood (expected: true or false)");
    }

    public Optional<String> header(String name) {
        return headers.apply(name);
    }

    /** Returns the scheme, host and port that the client addressed, such as {@code http://n1:2379}. */
    public String origin() {
        return header(ORIGIN).orElseThrow();
    }

    /** Returns the revision after {@code Last-Event-ID}, or empty if the client is not resuming a stream. */
    public Optional<Long> afterLastEvent() {
        return header("Last-Event-ID").map(last -> number("Last-Event-ID", last) + 1);
    }

    public Optional<EntityTags> ifMatch() {
        return header("If-Match").map(EntityTags::parse);
    }

    public Optional<EntityTags> ifNoneMatch() {
        return header("If-None-Match").map(EntityTags::parse);
    }

    /** Returns the client's address. Behind a proxy that is not among the {@link TrustedProxies}, that is the proxy's address. */
    public String address() {
        return address;
    }

    /**
     * Completes {@code wait} with {@code otherwise} when the client disconnects, so that its resources are released.
     *
     * @return {@code wait}
     */
    public <T> CompletableFuture<T> whileConnected(CompletableFuture<T> wait, T otherwise) {
        parked.complete(null);
        abandoned.thenRun(() -> wait.complete(otherwise));
        return wait;
    }

    /**
     * Returns the memory in which a slow handler builds a large response. The handler reserves it before it starts its work. A response that
     * fits in the reservation is never refused.
     */
    public Reservation responseMemory() {
        return responseMemory;
    }

    /** Declares that a POST changes nothing, so that its response may be refused like that of a GET. */
    public void declareReadOnly() {
        readOnly = true;
    }

    boolean isReadOnly() {
        return readOnly || route.method().equals("GET");
    }

    RequestMemory memory() {
        return memory;
    }

    /** Completes when the handler has parsed the request and begins a long wait. */
    CompletableFuture<Void> parked() {
        return parked;
    }

    /** Keeps the connection open until the response is ready, for a wait that may be longer than the idle timeout. */
    public void suspendIdleTimeout() {
        idleTimeoutSuspended.complete(null);
    }

    CompletableFuture<Void> idleTimeoutSuspended() {
        return idleTimeoutSuspended;
    }

    /** Completes when the client has disconnected. */
    CompletableFuture<Void> abandoned() {
        return abandoned;
    }

    void abandon() {
        abandoned.complete(null);
    }

    void dropBody() {
        body = Bytes.EMPTY;
    }

    /** Returns the body. It is empty once the handler has returned an event stream. */
    public Bytes body() {
        return body;
    }

    /** Parses the body as JSON. Refuses a marked secret outside the content of a file. */
    public <T> T json(Class<T> type) {
        FreeTextChecker.checkBody(body);
        return Json.readRequest(body, type);
    }

    static long number(String name, String text) {
        try {
            long value = Long.parseLong(text);
            if (value >= 0) return value;
        } catch (NumberFormatException e) {
            // Reported below, without repeating what was sent.
        }
        throw new AttuneException(ErrorCode.INVALID_ARGUMENT, name + ": not a number (expected: 0 or more)");
    }

    private String rawPath(String name) {
        String raw = pathParameters.get(name);
        if (raw == null) throw new IllegalArgumentException("path parameter: " + name + " is not in " + route.path());
        return raw;
    }

    /** Runs the handler on a worker thread, unless the queue is full or the client gives up meanwhile. A late write could overwrite a newer one. */
    CompletableFuture<Reply> serve(BlockingHandler handler) {
        workers.requireRoom();
        return onWorker(() -> {
            RequestMemory.requireConnected();
            return handler.serve(this);
        });
    }

    /** Runs a blocking step of this request on a worker thread. */
    public <T> CompletableFuture<T> onWorker(Supplier<T> step) {
        return CompletableFuture.supplyAsync(() -> CallContext.run(this::setParts, () -> memory.run(step)), workers);
    }

    private void setParts(CallContext call) {
        call.request = this;
        call.warnings = warnings;
    }

    /** Returns the request id, if the caller has sent one and the route declares it. */
    public Optional<String> findId() {
        return header(RequestIdHeader.NAME)
                .filter(id -> !id.isEmpty() && route.contract().headers().contains(ApiHeader.REQUEST_ID));
    }

    /** Returns a salted digest of everything that says what the request does. It reads the whole body, so call it on a worker. */
    public String digest(String salt) {
        String head = String.join(
                "\n",
                salt,
                route.operationId(),
                new TreeMap<>(pathParameters).toString(),
                new TreeMap<>(query).toString(),
                header("If-Match").orElse(""),
                header("If-None-Match").orElse(""),
                "");
        return Digests.sha256(Bytes.utf8(head), body);
    }

    /** Returns whether this attempt has stored a write of files. */
    public boolean hasStoredWrite() {
        return !warnings.listWrites().isEmpty();
    }

    /** See {@link CallContext#findIdentity}. Without a request id, equal requests of one caller count as attempts of the same. */
    String identify() {
        String attempt = header(RequestIdHeader.NAME)
                .filter(id -> !id.isEmpty())
                .orElseGet(() -> new TreeMap<>(query) + " " + Digests.sha256(body));
        return Digests.sha256(Bytes.utf8(String.join(
                "\n",
                principal.name(),
                route.method(),
                route.path(),
                new TreeMap<>(pathParameters).toString(),
                attempt)));
    }

    /** Returns the response with the warnings and notes of this request. */
    Reply addWarnings(Reply reply) {
        return WarningHeaders.addTo(
                reply, warnings, route().contract().headers().contains(ApiHeader.WARNING));
    }
}
