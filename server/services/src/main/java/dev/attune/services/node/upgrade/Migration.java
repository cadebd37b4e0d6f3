package dev.attune.services.node.upgrade;

import dev.attune.config.record.Records;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of the migration, as its steps see it. Thread-safe; blocks. */
public final class Migration {
    /** The author of the migration's writes. */
    public static final String AUTHOR = "upgrade";

    private static final Logger LOG = LoggerFactory.getLogger(Migration.class);

    private final KeyspaceClient store;
    private final Audit audit;
    private final int level;

    public Migration(KeyspaceClient store, Audit audit, int level) {
        this.store = store;
        this.audit = audit;
        this.level = level;
    }

    public KeyspaceClient store() {
        return store;
    }

    public Audit audit() {
        return audit;
    }

    /** Returns the compatibility level of the data, from 0 to 5. */
    public int level() {
        return level;
    }

    /** Stores a note about something that the migration leaves as it is. */
    public void report(UpgradeNote note) {
        apply(note, List.of(), List.of());
    }

    /**
     * Commits the writes together with their note and an audit record. Does nothing if the note exists, so a repeated step does not
     * overrule a person who has reversed the writes meanwhile. Fails with {@code CONFLICT} if a condition does not hold.
     */
    public void apply(UpgradeNote note, List<Compare> conditions, List<Operation> writes) {
        if (store.one(note.key(), ReadLevel.LINEARIZABLE).isPresent()) return;
        List<Compare> compares = new ArrayList<>(conditions);
        compares.add(Compare.absent(note.key()));
        List<Operation> operations = new ArrayList<>(writes);
        operations.add(Operation.Put.of(note.key(), Records.write(note)));
        if (!writes.isEmpty())
            operations.add(audit.record(AUTHOR, "cluster.migrate", note.subject(), note.what() + " " + note.next()));
        if (!store.runWithoutListLimit(new Operation.Txn(compares, operations, List.of()))
                .succeeded())
            throw new AttuneException(ErrorCode.CONFLICT, "Another writer changed " + note.subject() + " meanwhile.");
        LOG.warn("event=upgrade-note what=\"{}\" next=\"{}\"", note.what(), note.next());
    }
}
