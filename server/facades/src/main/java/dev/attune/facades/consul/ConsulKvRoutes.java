package dev.attune.facades.consul;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.facades.LongWaits;
import dev.attune.facades.ReplyCache;
import dev.attune.http.LiveStreams;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.WatchSpec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Keys below {@code /v1/kv/}. */
final class ConsulKvRoutes {
    static final int VALUE_BYTES_MAX = 512 << 10;

    private static final String KEY = "/v1/kv/{key*}";
    // Only the first event of a revision is needed, however many it has.
    private static final int FRAGMENT_BYTES = 1 << 20;

    private final KeyService keys;
    private final LiveStreams streams;
    private final ConsulReader reader;
    private final ConsulTxnRunner transactions;
    private final ConsulStatusRoutes status;
    private final ChangeReplies changeReplies = new ChangeReplies();
    private final ReplyCache entryReplies = new ReplyCache();

    ConsulKvRoutes(KeyService keys, LiveStreams streams, ConsulTxnRunner transactions, ConsulStatusRoutes status) {
        this.transactions = transactions;
        this.streams = streams;
        this.keys = keys;
        this.reader = new ConsulReader(keys);
        this.status = status;
    }

    void mount(ConsulParameters table) {
        table.add(Route.getAsync(KEY, Permission.READ_KEYS, "consulGetKey", this::get)
                .query("recurse", "all keys that begin so")
                .query("keys", "names only")
                .query("separator", "names up to this")
                .query("seperator", "the same, as older clients write it")
                .query("raw", "the value alone"));
        table.add(Route.putAsync(KEY, Permission.WRITE_KEYS, "consulPutKey", this::put)
                .query("flags", "a number that belongs to the key")
                .query("cas", "only when this is its ModifyIndex; 0 only when it is new")
                .query("acquire", "locks it for this session")
                .query("release", "unlocks it for this session")
                .body(VALUE_BYTES_MAX));
        table.add(Route.deleteAsync(KEY, Permission.WRITE_KEYS, "consulDeleteKey", this::delete)
                .query("recurse", "all keys that begin so")
                .query("cas", "only when this is its ModifyIndex"));
    }

    private static Bytes prefix(Request request) {
        return ConsulEntry.requireValidName(request.pathBytes("key"));
    }

    private static Bytes key(Request request) {
        Bytes key = prefix(request);
        if (key.isEmpty()) throw ConsulReplies.invalid("Missing key name");
        return key;
    }

    private CompletableFuture<Reply> get(Request request) {
        return query(request, KvQuery.parse(request))
                .thenApply(done -> status.addHeaders(request, done.reply(), done.index()));
    }

    private CompletableFuture<ChangeReplies.Indexed> query(Request request, KvQuery query) {
        Principal caller = request.principal();
        ReadLevel level = ConsulParameters.parseReadLevel(request);
        BlockingQuery wait = BlockingQuery.parse(request);
        if (wait.index() == 0) return read(caller, query, level).thenApply(found -> respond(query, found));
        // This read also checks that the caller may see the response that it shares with others.
        Operation.Range names = query.toOperation().withView(Operation.View.KEYS_ONLY);
        return reader.read(caller, names, query.isPrefix(), ReadLevel.STALE).thenCompose(before -> {
            boolean missing = before.entries().isEmpty();
            if (!missing && before.index() > wait.index())
                return read(caller, query, level).thenApply(query::respond);
            // As in Consul, a missing key has the index of all keys, so any change ends the wait.
            KeyRange watched = missing && caller.may(Permission.READ) ? KeyRange.all() : query.range();
            long arrival = before.revision();
            // An existing key is known to be unchanged up to the read, so the wait does not need older history.
            long known = missing ? wait.index() : Math.max(wait.index(), arrival);
            WatchSpec spec = new WatchSpec(watched, known + 1, false, true, true, false, FRAGMENT_BYTES);
            return LongWaits.park(request, streams, wait.awaitChange(keys.watch(caller, spec)), 0L)
                    .thenCompose(changed -> {
                        if (changed == 0)
                            return read(caller, query, level)
                                    .thenApply(found -> query.respond(keepIndex(found, missing, wait.index())));
                        // The shared response to an earlier change may be older than this request.
                        if (changed <= arrival) return readChange(caller, query, changed);
                        return changeReplies.get(query, changed, () -> readChange(caller, query, changed));
                    });
        });
    }

    private ChangeReplies.Indexed respond(KvQuery query, ConsulReader.Found found) {
        if (query.shape() != KvQuery.Shape.ENTRY || found.entries().size() != 1) return query.respond(found);
        Reply reply = entryReplies.get(
                found.entries().get(0).identify(),
                List.of(),
                () -> query.respond(found).reply());
        return new ChangeReplies.Indexed(reply, found.index());
    }

    private CompletableFuture<ChangeReplies.Indexed> readChange(Principal caller, KvQuery query, long changed) {
        return read(caller, query, ReadLevel.atLeast(changed))
                .thenApply(found -> query.respond(
                        found.at(found.entries().isEmpty() ? changed : Math.max(changed, found.index()))));
    }

    /** Returns the result of a wait that timed out: with the client's index, unless a change arrived just then. */
    private static ConsulReader.Found keepIndex(ConsulReader.Found found, boolean wasMissing, long index) {
        boolean unchanged = found.entries().isEmpty() ? wasMissing : found.index() <= index;
        // An index that was never reached comes from another cluster. A lower index makes the client start again.
        return unchanged && index <= found.revision() ? found.at(index) : found;
    }

    private CompletableFuture<ConsulReader.Found> read(Principal caller, KvQuery query, ReadLevel level) {
        return reader.read(caller, query.toOperation(), query.isPrefix(), level);
    }

    private CompletableFuture<Reply> put(Request request) {
        List<String> modes = Stream.of("cas", "acquire", "release")
                .filter(name -> request.query(name).isPresent())
                .toList();
        if (modes.size() > 1) throw ConsulReplies.invalid("Conflicting flags: " + String.join(", ", modes));
        TxnStep.Verb verb = switch (String.join("", modes)) {
            case "cas" -> TxnStep.Verb.CAS;
            case "acquire" -> TxnStep.Verb.LOCK;
            case "release" -> TxnStep.Verb.UNLOCK;
            default -> TxnStep.Verb.SET;
        };
        TxnStep step = new TxnStep(
                verb,
                key(request),
                request.body(),
                ConsulParameters.parseFlags(request.query("flags").orElse(ConsulEntry.NO_FLAGS)),
                parseCas(request),
                request.query("acquire").or(() -> request.query("release")).orElse(""));
        return verb == TxnStep.Verb.SET ? set(request, step) : run(request, step);
    }

    /** Writes a key that is not locked without reading it first. As in Consul, an equal value keeps its index. */
    private CompletableFuture<Reply> set(Request request, TxnStep step) {
        Bytes flagsKey = ConsulEntry.flags(step.key());
        Bytes flags = Bytes.utf8(step.flags());
        boolean hasFlags = !step.flags().equals(ConsulEntry.NO_FLAGS);
        Operation unlessEqual = new Operation.Txn(
                List.of(
                        Compare.valueIs(step.key(), step.value()),
                        hasFlags ? Compare.valueIs(flagsKey, flags) : Compare.absent(flagsKey)),
                List.of(),
                List.of(
                        Operation.Put.of(step.key(), step.value()),
                        hasFlags ? Operation.Put.of(flagsKey, flags) : Operation.Delete.of(flagsKey)));
        Operation unlessLocked = new Operation.Txn(
                List.of(Compare.absent(ConsulEntry.holder(step.key()))), List.of(unlessEqual), List.of());
        return keys.write(request.principal(), null, unlessLocked)
                .thenCompose(done ->
                        ConsulReader.result(done, OperationResult.Txn.class).succeeded()
                                ? Reply.json(200, true).now()
                                : run(request, step));
    }

    private static long parseCas(Request request) {
        return ConsulParameters.parseIndex("cas", request.query("cas").orElse("0"));
    }

    private CompletableFuture<Reply> delete(Request request) {
        boolean recurses = request.query("recurse").isPresent();
        if (request.query("cas").isPresent()) {
            if (recurses) throw ConsulReplies.invalid("Conflicting flags: recurse, cas");
            return run(
                    request,
                    new TxnStep(
                            TxnStep.Verb.DELETE_CAS,
                            key(request),
                            Bytes.EMPTY,
                            ConsulEntry.NO_FLAGS,
                            parseCas(request),
                            ""));
        }
        KeyRange range = recurses ? KeyRange.prefix(prefix(request)) : ConsulEntry.range(key(request));
        return keys.write(request.principal(), null, new Operation.Delete(range, false))
                .thenApply(done -> Reply.json(200, true));
    }

    private CompletableFuture<Reply> run(Request request, TxnStep step) {
        return request.onWorker(() -> {
            TxnOutcome outcome = transactions.run(request.principal(), List.of(step), ReadLevel.LINEARIZABLE);
            return outcome.errors().containsValue(step.describeInvalidSession())
                    ? ConsulReplies.text(500, step.describeInvalidSession())
                    : Reply.json(200, outcome.errors().isEmpty());
        });
    }
}
