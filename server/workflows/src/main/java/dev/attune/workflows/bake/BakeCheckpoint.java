package dev.attune.workflows.bake;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.health.bake.ReferenceSummary;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the next leader needs to continue an application's bake time. The names are stored.
 *
 * @param writes the revisions of the writes and tuning steps that are compared with the reference, some of which may have ended; none if it
 *     was stored in advance
 * @param pastRepairs the undos and rollbacks among them whose outcome is known
 * @param incidentWrites those among them that were made during an incident; null if an earlier version stored it
 * @param deployment describes a deployment beside these writes; empty for none
 */
record BakeCheckpoint(
        ReferenceSummary reference,
        List<Long> writes,
        List<Long> pastRepairs,
        @Nullable List<Long> incidentWrites,
        String deployment) {
    static final KeyRange ALL = KeyRange.prefix(SystemKeys.of("bake/"));

    static Bytes key(InstanceScope application) {
        return ALL.start().concat(Bytes.utf8(application.toPrefix()));
    }

    static BakeCheckpoint decode(KeyValue stored) {
        return Records.read(stored.value(), BakeCheckpoint.class);
    }

    boolean hasRepair(long write) {
        return incidentWrites != null && incidentWrites.contains(write);
    }

    Operation.Put store(InstanceScope application) {
        return Operation.Put.of(key(application), Records.write(this));
    }
}
