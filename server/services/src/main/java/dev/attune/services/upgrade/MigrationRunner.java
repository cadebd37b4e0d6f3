package dev.attune.services.upgrade;

import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.model.kv.Operation;
import dev.attune.services.audit.Audit;
import dev.attune.services.cluster.StoredLevel;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.List;

/** Runs the migration's steps on data from below level 6, and then stores that level. Blocks. */
public final class MigrationRunner {
    private final KeyspaceClient store;
    private final Audit audit;
    private final List<MigrationStep> steps = new ArrayList<>();

    /** @param moduleSteps the steps of the modules that are loaded at run time */
    public MigrationRunner(KeyspaceClient store, Audit audit, List<MigrationStep> moduleSteps) {
        this.store = store;
        this.audit = audit;
        steps.addAll(moduleSteps);
    }

    public void run() {
        int level = StoredLevel.read(range -> store.range(range, ReadLevel.LINEARIZABLE))
                .number();
        Migration migration = new Migration(store, audit, level);
        // A cluster that was raised to level 6 can still have these records.
        new StoppedValuesStep().run(migration);
        if (level >= 6) return;
        for (MigrationStep each : steps) each.run(migration);
        store.run(new Operation.Txn(List.of(), List.of(StoredLevel.put(CompatibilityLevel.NEWEST)), List.of()));
    }
}
