package dev.attune.services.base.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Principal;
import dev.attune.config.audit.AuditSettings;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditTrail;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.OneLease;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import dev.attune.store.WatchSpec;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class KeyServiceTest {
    private static final Principal ADA = Callers.administrator("ada");
    private static final Bytes KEY = Bytes.utf8("app/limit");

    private final StoreKeyspace store = new StoreKeyspace();
    private final Audit audit = new Audit(Clock.systemUTC());
    private final AuditTrail trail = new AuditTrail(new KeyspaceClient(store), audit);
    private final KeyService keys = new KeyService(store, new OneLease(SystemKeys.of("instance"), KEY), audit);

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void keysOfALease_areLimitedLikeARead() {
        var many = new OneLease(
                Collections.nCopies(1_000_000, Bytes.utf8("k".repeat(4_096))).toArray(Bytes[]::new));
        var lease = many.lease(1).join();

        assertThatThrownBy(() -> new KeyService(store, many, audit).listKeys(Callers.administrator("ada"), lease))
                .hasMessageContaining("response: the keys of this lease exceed");
    }

    @Test
    void markedSecret_isRefusedInPutsAndDescriptions_andAStoredOneCanBeRemoved() {
        Bytes marked = Bytes.utf8("{\"Name\": \"{secret}hunter2\"}");
        Operation put = Operation.Put.of(KEY, marked);
        store.write(new Command.Mutate(null, put)).join();
        long before = store.revision();

        for (Operation each :
                List.of(put, Operation.Put.of(marked, KEY), new Operation.Txn(List.of(), List.of(), List.of(put))))
            assertThatThrownBy(() -> write(each))
                    .hasMessageContaining("plaintext")
                    .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> keys.grantLease(ADA, 7, 5_000, marked)).hasMessageContaining("plaintext");
        assertThat(store.revision()).isEqualTo(before);
        write(new Operation.Txn(List.of(Compare.valueIs(KEY, marked)), List.of(Operation.Delete.of(KEY)), List.of()));
        assertThat(store.revision()).isEqualTo(before + 1);
    }

    @Test
    void keysAndLeases_leaveNoRecordUnlessAskedFor_compactionAlwaysDoes() {
        write(Operation.Put.of(KEY, Bytes.utf8("1")));
        write(Operation.Put.of(KEY, Bytes.utf8("2")));
        keys.compact(ADA, 1).join();

        assertThat(actions()).containsExactly("keys.compact ada before revision 1");
    }

    @Test
    void eachChange_hasItsRecordAtItsOwnRevision_andItsResultUnchanged() {
        trail.update(Callers.administrator("root"), old -> new AuditSettings(true, 0, false));

        CommandResult put = write(new Operation.Put(KEY, Bytes.utf8("1"), 0, true, false, false));
        CommandResult txn = write(new Operation.Txn(
                List.of(Compare.exists(KEY)), List.of(Operation.Put.of(KEY, Bytes.utf8("2"))), List.of()));
        CommandResult deleted = write(Operation.Delete.of(KEY));
        keys.grantLease(ADA, 7, 5_000).join();
        keys.revokeLease(ADA, 7).join();

        assertThat(put.result()).isInstanceOf(OperationResult.Put.class);
        assertThat(((OperationResult.Txn) Objects.requireNonNull(txn.result())).results())
                .hasSize(1);
        assertThat(((OperationResult.Delete) Objects.requireNonNull(deleted.result())).deleted())
                .isEqualTo(1);
        assertThat(actions())
                .containsExactly(
                        "lease.revoke ada 7",
                        "lease.grant ada 7",
                        "key.delete ada app/limit",
                        "key.txn ada app/limit",
                        "key.put ada app/limit",
                        "audit.settings root keys");
        assertThat(trail.list(ADA, AuditTrail.Criteria.ALL, 0, 10).links().stream()
                        .map(each -> each.revision()))
                .contains(put.revision(), txn.revision(), deleted.revision());
    }

    @Test
    void refusedCompare_changesNothingAndTakesNoRevision() {
        trail.update(Callers.administrator("root"), old -> new AuditSettings(true, 0, false));
        trail.seal();
        long before = store.revision();

        CommandResult refused = write(new Operation.Txn(
                List.of(Compare.exists(KEY)),
                List.of(Operation.Put.of(KEY, Bytes.utf8("2"))),
                List.of(Operation.Range.of(KeyRange.key(KEY)))));

        assertThat(((OperationResult.Txn) Objects.requireNonNull(refused.result())).succeeded())
                .isFalse();
        assertThat(store.revision()).isEqualTo(before);
    }

    @Test
    void keysOfTheCentreItself_areOutOfReach() {
        Bytes hidden = SystemKeys.of("members/n1");
        store.write(new Command.Mutate(null, Operation.Put.of(hidden, KEY))).join();
        write(Operation.Put.of(KEY, Bytes.utf8("1")));
        Operation everything = Operation.Range.of(KeyRange.from(hidden));
        Operation nested = new Operation.Txn(List.of(), List.of(Operation.Put.of(hidden, KEY)), List.of());

        OperationResult.Range seen = (OperationResult.Range) Objects.requireNonNull(
                keys.read(ADA, everything, ReadLevel.STALE).join().result());

        assertThat(seen.keyValues()).extracting(KeyValue::key).containsExactly(KEY);
        assertThatThrownBy(() -> write(nested)).hasMessageContaining("Attune keeps for itself");
        assertThatThrownBy(() -> keys.watch(ADA, WatchSpec.of(KeyRange.key(hidden), 0)))
                .hasMessageContaining("Attune keeps for itself");
        assertThat(keys.listKeys(ADA, keys.lease(ADA, 7).join())).containsExactly(KEY);
    }

    private CommandResult write(Operation operation) {
        return keys.write(ADA, null, operation).join();
    }

    private List<String> actions() {
        return trail.list(ADA, AuditTrail.Criteria.ALL, 0, 100).links().stream()
                .map(each -> each.record().action() + " " + each.record().who() + " "
                        + each.record().target())
                .toList();
    }

    @Test
    void watches_areRefusedWhileTheirMemoryIsInUse() {
        MemoryBudget memory = new MemoryBudget(() -> 25_000);
        KeyService limited = new KeyService(store, new OneLease(), audit, memory);
        WatchSpec spec = WatchSpec.of(KeyRange.key(Bytes.utf8("k".repeat(4_000))), 0);
        var watch = limited.watch(ADA, spec).apply(message -> true);

        assertThatThrownBy(() -> limited.watch(ADA, spec)).hasMessageContaining("memory for connections");
        watch.close();
        assertThat(memory.subscriptions().used()).isZero();
    }
}
