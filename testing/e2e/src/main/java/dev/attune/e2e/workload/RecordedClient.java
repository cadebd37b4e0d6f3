package dev.attune.e2e.workload;

import dev.attune.client.kv.KvClient;
import dev.attune.client.kv.ReadMode;
import dev.attune.client.kv.ReadResult;
import dev.attune.client.kv.WriteOutcome;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.simulator.history.ClientAction;
import dev.attune.simulator.history.Completion;
import dev.attune.simulator.history.Completion.Observed;
import dev.attune.simulator.history.RecordedCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * One client with one open call at a time. One that does not know what became of a call goes on as another client. For one
 * thread at a time, which may be another for each call.
 */
public final class RecordedClient {
    private final KvClient kv;
    private final Random random;
    private final AtomicInteger processes;
    private final LongSupplier clock;
    private final Map<String, String> lastSeen = new HashMap<>();
    private String prefix = "";
    private int process;
    private long index;
    private long revision;

    /** @param processes hands out the numbers of clients */
    public RecordedClient(KvClient kv, Random random, AtomicInteger processes, LongSupplier clock) {
        this.kv = kv;
        this.random = random;
        this.processes = processes;
        this.clock = clock;
        this.process = processes.incrementAndGet();
    }

    /** Makes one call on some of these keys; gives it when it has ended, however it did. */
    public CompletableFuture<RecordedCall> step(WorkloadKeys among) {
        if (!among.prefix().equals(prefix)) lastSeen.clear();
        prefix = among.prefix();
        return make(draw(among));
    }

    /** Reads all of these keys at one revision. */
    public CompletableFuture<RecordedCall> readAll(WorkloadKeys among) {
        return make(ClientAction.range(among.keys()));
    }

    private CompletableFuture<RecordedCall> make(ClientAction action) {
        long number = ++index;
        int caller = process;
        long begin = clock.getAsLong();
        CompletableFuture<Completion> end = action.isRead() ? read(action) : write(action);
        return end.thenApply(completion -> {
            if (completion instanceof Completion.Unknown) process = processes.incrementAndGet();
            if (completion instanceof Completion.Ok ok) revision = Math.max(revision, ok.revision());
            return new RecordedCall(caller, number, action, begin, completion);
        });
    }

    private ClientAction draw(WorkloadKeys among) {
        List<String> all = among.keys();
        String key = all.get(random.nextInt(all.size()));
        String value = "c" + process + "-" + index;
        int dice = random.nextInt(100);
        if (dice < 30) return ClientAction.get(key);
        if (dice < 35) return ClientAction.staleGet(key);
        if (dice < 45)
            return ClientAction.range(
                    among.groups().get(random.nextInt(among.groups().size())));
        if (dice < 70) return ClientAction.put(key, value);
        if (dice < 90) return ClientAction.compareAndSet(key, lastSeen.get(key), value);
        if (dice < 95) {
            int pair = random.nextInt(all.size() / 2) * 2;
            String one = all.get(pair);
            String two = all.get(pair + 1);
            return ClientAction.transaction(
                    List.of(),
                    List.of(new ClientAction.Write(one, value + "a"), new ClientAction.Write(two, value + "b")));
        }
        return ClientAction.delete(key);
    }

    private CompletableFuture<Completion> read(ClientAction action) {
        List<String> wanted = action.reads();
        KeyRange range = wanted.size() == 1
                ? KeyRange.key(Bytes.utf8(wanted.get(0)))
                : new KeyRange(Bytes.utf8(wanted.get(0)), Bytes.utf8(wanted.get(wanted.size() - 1) + "\0"));
        // An old state will do, but not one older than this client has seen.
        ReadMode mode = action.stale() ? ReadMode.atLeast(revision) : ReadMode.LINEARIZABLE;
        return kv.range(Operation.Range.of(range), mode).handle((result, error) -> {
            if (error != null) return new Completion.Failed(clock.getAsLong(), String.valueOf(error));
            return seen(wanted, result, clock.getAsLong());
        });
    }

    private Completion seen(List<String> wanted, ReadResult result, long end) {
        Map<String, Observed> observed = new LinkedHashMap<>();
        for (String key : wanted) observed.put(key, new Observed(null, 0));
        for (KeyValue each : result.keyValues())
            observed.put(each.key().toUtf8(), new Observed(each.value().toUtf8(), each.modRevision()));
        observed.forEach((key, now) -> {
            if (now.value() == null) lastSeen.remove(key);
            else lastSeen.put(key, now.value());
        });
        return new Completion.Ok(end, result.revision(), true, false, observed);
    }

    private CompletableFuture<Completion> write(ClientAction action) {
        return kv.write(operation(action)).handle((outcome, error) -> {
            long end = clock.getAsLong();
            if (error != null) return new Completion.Unknown(String.valueOf(error));
            if (outcome instanceof WriteOutcome.Unknown unknown) return new Completion.Unknown(unknown.message());
            if (outcome instanceof WriteOutcome.Failed failed)
                return new Completion.Failed(end, failed.code() + ": " + failed.message());
            WriteOutcome.Ok ok = (WriteOutcome.Ok) outcome;
            // Applied, but which answer it had is no longer kept: its effect is in the log or is not.
            if (ok.result() == null) return new Completion.Unknown("answer no longer kept");
            return answered(ok, ok.result(), end);
        });
    }

    private static Completion answered(WriteOutcome.Ok ok, OperationResult result, long end) {
        if (result instanceof OperationResult.Delete delete)
            return new Completion.Ok(end, ok.revision(), true, delete.deleted() > 0, Map.of());
        if (result instanceof OperationResult.Txn txn)
            return new Completion.Ok(end, ok.revision(), txn.succeeded(), txn.succeeded(), Map.of());
        return new Completion.Ok(end, ok.revision(), true, true, Map.of());
    }

    private static Operation operation(ClientAction action) {
        List<Operation> writes = new ArrayList<>();
        for (ClientAction.Write write : action.writes()) {
            Bytes key = Bytes.utf8(write.key());
            writes.add(
                    write.value() == null
                            ? Operation.Delete.of(key)
                            : Operation.Put.of(key, Bytes.utf8(write.value())));
        }
        if (writes.size() == 1 && action.guards().isEmpty()) return writes.get(0);
        List<Compare> compares = new ArrayList<>();
        for (ClientAction.Guard guard : action.guards()) {
            Bytes key = Bytes.utf8(guard.key());
            compares.add(
                    guard.expected() == null
                            ? Compare.absent(key)
                            : Compare.valueIs(key, Bytes.utf8(guard.expected())));
        }
        return new Operation.Txn(compares, writes, List.of());
    }
}
