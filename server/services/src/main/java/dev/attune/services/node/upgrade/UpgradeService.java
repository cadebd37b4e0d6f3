package dev.attune.services.node.upgrade;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.api.health.Finding;
import dev.attune.config.record.Records;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemSource;
import java.util.List;

/** Lists the notes of the migration as problems, until an administrator accepts them. Thread-safe; blocks. */
public final class UpgradeService {
    private final KeyspaceClient store;
    private final Audit audit;

    public UpgradeService(KeyspaceClient store, Audit audit) {
        this.store = store;
        this.audit = audit;
    }

    /** Returns the source of the notes. */
    public static ProblemSource createProblemSource(KeyspaceClient store) {
        return nowMillis -> store.range(UpgradeNote.ALL, ReadLevel.STALE).stream()
                .map(each -> Records.read(each.value(), UpgradeNote.class))
                .map(note -> new OpenProblem(
                        note.scope(), Finding.problem("upgrade-note", note.subject(), note.what(), note.next())))
                .toList();
    }

    /** Deletes the notes; idempotent. */
    public void accept(Principal caller) {
        caller.require(Permission.ADMIN);
        store.run(new Operation.Txn(
                List.of(),
                List.of(
                        new Operation.Delete(UpgradeNote.ALL, false),
                        audit.record(caller.name(), "upgrade.accept", "", "")),
                List.of()));
    }
}
