package dev.attune.server.api;

import dev.attune.access.Permission;
import dev.attune.api.kv.CompactRequest;
import dev.attune.api.kv.CompactResponse;
import dev.attune.api.kv.KvDeleteResponse;
import dev.attune.api.kv.KvEntry;
import dev.attune.api.kv.KvPutResponse;
import dev.attune.api.kv.KvRangeResponse;
import dev.attune.api.kv.TxnRequest;
import dev.attune.api.kv.TxnResponse;
import dev.attune.http.ApiHeader;
import dev.attune.http.EntityTags;
import dev.attune.http.Json;
import dev.attune.http.Preconditions;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.RequestIdHeader;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keys.UserKeys;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.CommandResult;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Raw keys: get, put, delete, range, transaction, compaction. */
public final class KvRoutes implements Routes {
    private static final long RANGE_LIMIT_MAX = 10_000;

    private final KeyService keys;

    public KvRoutes(KeyService keys) {
        this.keys = keys;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(ReadQuery.declare(Route.getAsync("/api/v1/kv/{key*}", Permission.READ_KEYS, "kvGet", this::get)
                .returns(200, KvEntry.class)
                .returns(200, "application/octet-stream")
                .headers(ApiHeader.REVISION, ApiHeader.ETAG, ApiHeader.VERSION)
                .summary("One key: its bytes, or with 'Accept: application/json' its metadata too")
                .query("revision", "as of this revision; 0 for the newest")
                .query("base64", "JSON with the value in Base64")));
        table.add(Route.putAsync("/api/v1/kv/{key*}", Permission.WRITE_KEYS, "kvPut", this::put)
                .accepts("application/octet-stream")
                .returns(200, KvPutResponse.class)
                .headers(
                        ApiHeader.IF_MATCH,
                        ApiHeader.IF_NONE_MATCH,
                        ApiHeader.REQUEST_ID,
                        ApiHeader.REVISION,
                        ApiHeader.ETAG)
                .summary("Sets a key to the body's bytes")
                .query("lease", "attaches the key to this lease")
                .query("prevRevision", "only if the key was last changed at this revision; 0: only if absent"));
        table.add(Route.deleteAsync("/api/v1/kv/{key*}", Permission.WRITE_KEYS, "kvDelete", this::delete)
                .returns(200, KvDeleteResponse.class)
                .headers(ApiHeader.IF_MATCH, ApiHeader.IF_NONE_MATCH, ApiHeader.REQUEST_ID, ApiHeader.REVISION)
                .summary("Removes a key")
                .query("prevRevision", "only if the key was last changed at this revision"));
        table.add(ReadQuery.declare(Route.getAsync("/api/v1/kv", Permission.READ_KEYS, "kvRange", this::range)
                .returns(200, KvRangeResponse.class)
                .headers(ApiHeader.REVISION)
                .summary("The keys with a prefix, or from start to before end")
                .query("prefix", "every key that begins so; empty for all")
                .query("start", "first key, instead of prefix")
                .query("end", "key after the last; empty for no end")
                .query(
                        "limit",
                        "most keys, 1 to 10000; 1000 when absent. Large values end the page earlier, with 'more'")
                .query("revision", "as of this revision; 0 for the newest")
                .query("keysOnly", "without values")
                .query("countOnly", "only how many")
                .query("base64", "keys and values in Base64")));
        table.add(Route.deleteAsync("/api/v1/kv", Permission.WRITE_KEYS, "kvDeletePrefix", this::deletePrefix)
                .returns(200, KvDeleteResponse.class)
                .headers(ApiHeader.REQUEST_ID, ApiHeader.REVISION)
                .summary("Removes every key with a prefix, at one revision")
                .query("prefix", "not empty"));
        table.add(Route.postAsync("/api/v1/kv/txn", Permission.WRITE_KEYS, "kvTxn", this::txn)
                .accepts(TxnRequest.class)
                .returns(200, TxnResponse.class)
                .headers(ApiHeader.REQUEST_ID, ApiHeader.REVISION)
                .summary("Compares, then one of two lists of operations, all at one revision")
                .query("base64", "keys and values of the answer in Base64"));
        table.add(Route.postAsync("/api/v1/kv/compact", Permission.ADMIN, "kvCompact", this::compact)
                .accepts(CompactRequest.class)
                .returns(200, CompactResponse.class)
                .headers(ApiHeader.REVISION)
                .summary("Forgets history before a revision"));
    }

    private CompletableFuture<Reply> get(Request request) {
        Bytes key = request.pathBytes("key");
        long revision = request.queryLong("revision", 0);
        boolean base64 = request.queryFlag("base64");
        boolean json = base64 || request.header("Accept").orElse("").contains("application/json");
        Operation.Range range = Operation.Range.of(KeyRange.key(key)).atRevision(revision);
        return keys.read(request.principal(), range, ReadLevel.of(request)).thenApply(done -> {
            List<KeyValue> found = rangeOf(done).keyValues();
            if (found.isEmpty()) throw new AttuneException(ErrorCode.NOT_FOUND, "The key does not exist.");
            KeyValue kv = found.get(0);
            Reply reply = json
                    ? Reply.json(200, KvJson.toEntry(kv, base64))
                    : Reply.bytes(200, "application/octet-stream", kv.value());
            return reply.revision(done.revision())
                    .header("ETag", "\"" + kv.modRevision() + "\"")
                    .header("Attune-Version", Long.toString(kv.version()));
        });
    }

    private CompletableFuture<Reply> put(Request request) {
        Bytes key = request.pathBytes("key");
        Operation put = Operation.Put.of(key, request.body()).withLease(request.queryLong("lease", 0));
        return guarded(request, key, put).thenApply(done -> {
            var json = new KvPutResponse(done.revision());
            return Reply.json(200, json).revision(done.revision()).header("ETag", "\"" + done.revision() + "\"");
        });
    }

    private CompletableFuture<Reply> delete(Request request) {
        Bytes key = request.pathBytes("key");
        return guarded(request, key, Operation.Delete.of(key)).thenApply(done -> deleted(done, deleteOf(done)));
    }

    private CompletableFuture<Reply> deletePrefix(Request request) {
        Bytes prefix = request.queryBytes("prefix").orElse(Bytes.EMPTY);
        // An empty prefix would delete every key.
        UserKeys.key(prefix);
        Operation delete = new Operation.Delete(KeyRange.prefix(prefix), false);
        return mutate(request, delete).thenApply(done -> deleted(done, deleteOf(done)));
    }

    /** Runs the operation only if the key's modification revision meets the request's preconditions. */
    private CompletableFuture<CommandResult> guarded(Request request, Bytes key, Operation operation) {
        Optional<Long> expected = expectedRevision(request);
        if (expected.isPresent()) return guarded(request, key, operation, expected.get());
        if (request.ifMatch().isEmpty() && request.ifNoneMatch().isEmpty()) return mutate(request, operation);
        Operation.Range range = Operation.Range.of(KeyRange.key(key)).withView(Operation.View.KEYS_ONLY);
        return keys.read(request.principal(), range, ReadLevel.LINEARIZABLE).thenCompose(done -> {
            List<KeyValue> found = rangeOf(done).keyValues();
            long current = found.isEmpty() ? 0 : found.get(0).modRevision();
            Preconditions.require(request, current == 0 ? null : Long.toString(current));
            return guarded(request, key, operation, current);
        });
    }

    private CompletableFuture<CommandResult> guarded(Request request, Bytes key, Operation operation, long expected) {
        Operation txn = new Operation.Txn(
                List.of(Compare.modRevisionIs(key, expected)),
                List.of(operation),
                List.of(Operation.Range.of(KeyRange.key(key)).withView(Operation.View.KEYS_ONLY)));
        return mutate(request, txn).thenApply(done -> {
            OperationResult.Txn result = (OperationResult.Txn) Objects.requireNonNull(done.result());
            if (result.succeeded())
                return CommandResult.ok(done.revision(), result.results().get(0));
            List<KeyValue> found = ((OperationResult.Range) result.results().get(0)).keyValues();
            throw new AttuneException(
                    ErrorCode.CONFLICT,
                    found.isEmpty()
                            ? "The key does not exist (expected: last changed at revision " + expected + ")."
                            : "The key was last changed at revision "
                                    + found.get(0).modRevision() + " (expected: " + expected + ").");
        });
    }

    /**
     * Returns the revision that the preconditions require, if they allow exactly one. 0 means that the key is absent.
     */
    private static Optional<Long> expectedRevision(Request request) {
        if (request.query("prevRevision").isPresent()) return Optional.of(request.queryLong("prevRevision", 0));
        Optional<EntityTags> match = request.ifMatch();
        Optional<EntityTags> noneMatch = request.ifNoneMatch();
        if (match.isEmpty()) return noneMatch.filter(EntityTags::any).map(none -> 0L);
        OptionalLong only = match.get().onlyNumber();
        return noneMatch.isEmpty() && only.isPresent() ? Optional.of(only.getAsLong()) : Optional.empty();
    }

    private CompletableFuture<Reply> range(Request request) {
        boolean base64 = request.queryFlag("base64");
        long limit = request.queryLong("limit", 1_000);
        if (limit < 1 || limit > RANGE_LIMIT_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "limit: " + limit + " (expected: 1.." + RANGE_LIMIT_MAX + ")");
        Operation.View view = request.queryFlag("countOnly")
                ? Operation.View.COUNT_ONLY
                : request.queryFlag("keysOnly") ? Operation.View.KEYS_ONLY : Operation.View.FULL;
        Operation.Range range = Operation.Range.of(keys(request))
                .withLimit(limit)
                .atRevision(request.queryLong("revision", 0))
                .withView(view);
        return keys.readPage(request.principal(), range, ReadLevel.of(request)).thenApply(done -> {
            var json = new KvRangeResponse(KvJson.toRange(rangeOf(done), base64), done.revision());
            return Reply.json(200, json).revision(done.revision());
        });
    }

    static KeyRange keys(Request request) {
        Optional<Bytes> start = request.queryBytes("start");
        if (start.isEmpty()) return KeyRange.prefix(request.queryBytes("prefix").orElse(Bytes.EMPTY));
        if (request.query("prefix").isPresent())
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "prefix: together with start (expected: one of them)");
        Bytes end = request.queryBytes("end").orElse(Bytes.EMPTY);
        return end.isEmpty() ? KeyRange.from(start.get()) : new KeyRange(start.get(), end);
    }

    private CompletableFuture<Reply> txn(Request request) {
        boolean base64 = request.queryFlag("base64");
        Operation txn = TxnJson.read(Json.tree(request.body()));
        return mutate(request, txn).thenApply(done -> {
            OperationResult.Txn result = (OperationResult.Txn) Objects.requireNonNull(done.result());
            var json = new TxnResponse(result.succeeded(), KvJson.toResults(result, base64), done.revision());
            return Reply.json(200, json).revision(done.revision());
        });
    }

    private CompletableFuture<Reply> compact(Request request) {
        long revision = request.json(CompactRequest.class).revision();
        return keys.compact(request.principal(), revision)
                .thenApply(
                        done -> Reply.json(200, new CompactResponse(revision)).revision(done.revision()));
    }

    private CompletableFuture<CommandResult> mutate(Request request, Operation operation) {
        return keys.write(
                request.principal(),
                RequestIdHeader.parse(request.header(RequestIdHeader.NAME).orElse("")),
                operation);
    }

    private static Reply deleted(CommandResult done, long deleted) {
        var json = new KvDeleteResponse(done.revision(), deleted);
        return Reply.json(200, json).revision(done.revision());
    }

    private static long deleteOf(CommandResult done) {
        return ((OperationResult.Delete) Objects.requireNonNull(done.result())).deleted();
    }

    private static OperationResult.Range rangeOf(CommandResult done) {
        return (OperationResult.Range) Objects.requireNonNull(done.result());
    }
}
