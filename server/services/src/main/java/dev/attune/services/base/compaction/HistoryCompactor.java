package dev.attune.services.base.compaction;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.SettingsDiff;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.store.Command;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Compacts the store's history, according to the retention settings or on request. Thread-safe; blocks. */
public final class HistoryCompactor {
    /** Writes wait while a step is applied. */
    private static final long STEP_REVISIONS = 1_000;

    private static final long PAUSE_MILLIS_MAX = 100;

    private final Keyspace keyspace;
    private final KeyspaceClient reads;
    private final LongSupplier compacted;
    private final Audit audit;
    private final Clock clock;

    /** @param compacted the oldest revision that this member can read; may lag */
    public HistoryCompactor(Keyspace keyspace, LongSupplier compacted, Audit audit, Clock clock) {
        this.keyspace = keyspace;
        this.reads = new KeyspaceClient(keyspace);
        this.compacted = compacted;
        this.audit = audit;
        this.clock = clock;
    }

    /** Returns the retention settings. */
    public HistorySettings settings(Principal caller) {
        caller.require(Permission.ADMIN);
        return settings();
    }

    private HistorySettings settings() {
        return reads.one(HistorySettings.key(), ReadLevel.LINEARIZABLE)
                .map(each -> HistorySettings.decode(each.value()))
                .orElse(HistorySettings.DEFAULT);
    }

    /** Replaces the retention settings, and returns the new ones. */
    public HistorySettings update(Principal caller, UnaryOperator<HistorySettings> edit) {
        caller.require(Permission.ADMIN);
        return new Transactions(reads).run(view -> {
            var stored =
                    EditedValue.read(view, HistorySettings.key(), HistorySettings::decode, HistorySettings.DEFAULT);
            HistorySettings next = edit.apply(stored.get());
            String detail = SettingsDiff.describe(stored.get(), next);
            stored.commit(
                    Operation.Put.of(HistorySettings.key(), next.encode()),
                    audit.record(caller.name(), "history.settings", "keys", detail));
            return next;
        });
    }

    /** Compacts the history that exceeds the retention settings. The leader calls this about once a minute. */
    public void trim() {
        HistorySettings settings = settings();
        KeyspaceClient.Found found = reads.found(Operation.Range.of(marksKey()), ReadLevel.LINEARIZABLE);
        Optional<KeyValue> stored = found.keyValues().stream().findFirst();
        RevisionTimeIndex before =
                stored.map(each -> RevisionTimeIndex.decode(each.value())).orElse(RevisionTimeIndex.NONE);
        long now = clock.millis();
        long keep = Duration.ofMinutes(settings.keepMinutes()).toMillis();
        RevisionTimeIndex marks = before.with(now, found.revision(), keep);
        long oldest = Math.max(marks.revisionAt(now - keep), found.revision() - settings.keepRevisions());
        try {
            storeMarks(before, marks, stored);
        } catch (AttuneException e) {
            // A full disk refuses the marks, and must still be compacted.
        }
        compact(compacted.getAsLong(), oldest);
    }

    private static KeyRange marksKey() {
        return KeyRange.key(RevisionTimeIndex.key());
    }

    private void storeMarks(RevisionTimeIndex before, RevisionTimeIndex marks, Optional<KeyValue> stored) {
        if (marks.equals(before)) return;
        Compare same = Compare.modRevisionIs(
                RevisionTimeIndex.key(), stored.map(KeyValue::modRevision).orElse(0L));
        List<Operation> put = List.of(Operation.Put.of(RevisionTimeIndex.key(), marks.encode()));
        reads.run(new Operation.Txn(List.of(same), put, List.of()));
    }

    /** Compacts all history now. Returns the current revision, which is then the oldest readable one. */
    public long forget(Principal caller) {
        caller.require(Permission.ADMIN);
        Operation record = audit.record(caller.name(), "keys.compact", "all history", "");
        KeyspaceClient.Done done = reads.run(new Operation.Txn(List.of(), List.of(record), List.of()));
        compact(compacted.getAsLong(), done.revision());
        return done.revision();
    }

    private void compact(long from, long to) {
        long reached = from;
        while (reached < to) {
            reached = Math.min(to, reached + STEP_REVISIONS);
            long startMillis = clock.millis();
            try {
                KeyspaceClient.requireDone(Futures.await(keyspace.write(new Command.Compact(reached))));
            } catch (AttuneException e) {

                // Somebody has compacted further already.
                if (e.code() != ErrorCode.COMPACTED) throw e;
            }
            // Without a pause, each client would get only one write between two steps.
            Futures.sleep(Math.min(clock.millis() - startMillis, PAUSE_MILLIS_MAX));
        }
    }
}
