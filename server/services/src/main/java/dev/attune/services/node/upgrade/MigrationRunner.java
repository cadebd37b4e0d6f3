package dev.attune.services.node.upgrade;

import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.cluster.DataFormat;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.ProblemScope;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the migration's steps on data from below level 6. It stores that level last, so a run that was interrupted is repeated. Blocks. */
public final class MigrationRunner {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationRunner.class);

    private final KeyspaceClient store;
    private final Audit audit;
    private final List<MigrationStep> steps = new ArrayList<>();

    /** @param nodeSteps the steps that need other services of the node */
    public MigrationRunner(KeyspaceClient store, Audit audit, List<MigrationStep> nodeSteps) {

        this.store = store;
        this.audit = audit;
        steps.add(new FolderGrantStep());
        steps.addAll(nodeSteps);
    }

    /**
     * Returns whether a node's state has data that is not migrated, or still admits members that would misread this release's writes. That of a
     * node which has not caught up yet may be empty.
     */
    public static boolean isPending(Function<KeyRange, List<KeyValue>> state) {
        if (!state.apply(StoppedValuesStep.RECORDS).isEmpty()) return true;
        if (DataFormat.read(state) < DataFormat.LAST_RELEASE
                && state.apply(Member.ALL).stream().anyMatch(each -> Member.readFormat(each) < DataFormat.LAST_RELEASE))
            return true;
        boolean isEmpty = state.apply(KeyRange.key(StoredLevel.KEY)).isEmpty()
                && state.apply(Member.ALL).isEmpty();
        return !isEmpty && StoredLevel.read(state) < StoredLevel.MIGRATED;
    }

    /** Stores the level of data that has none. Call it before this node rewrites its member record, which may be the only evidence. */
    public void storeLevel() {
        if (store.one(StoredLevel.KEY, ReadLevel.LINEARIZABLE).isEmpty())
            store.run(StoredLevel.putIfAbsent(readLevel()));
    }

    /** Migrates the data, unless that is done. */
    public void run() {
        int level = readLevel();
        Migration migration = new Migration(store, audit, level);
        // A cluster that was raised to level 6 can still have these records.
        new StoppedValuesStep().run(migration);
        new SecretIndexStep().run(migration);
        new SwitchedKeysStep().run(migration);
        if (level >= StoredLevel.MIGRATED) return;
        LOG.info("event=migration-started level={}", level);
        for (MigrationStep each : steps) each.run(migration);
        migration.apply(
                new UpgradeNote(
                        ProblemScope.CLUSTER,
                        "level " + level,
                        "This cluster had the defaults of compatibility level " + level
                                + ", and now behaves like a new one."
                                + (level < 3 ? " That level could store a password in plaintext." : ""),
                        "Follow the manual's page on upgrades and the other notes. Then run: attune cluster accept-upgrade"),
                List.of(),
                List.of());
        store.run(new Operation.Txn(
                List.of(),
                List.of(
                        StoredLevel.put(StoredLevel.MIGRATED),
                        audit.record(Migration.AUTHOR, "cluster.migrate", "", "from level " + level)),
                List.of()));
        LOG.info("event=migration-finished");
    }

    private int readLevel() {
        return StoredLevel.read(range -> store.range(range, ReadLevel.LINEARIZABLE));
    }
}
