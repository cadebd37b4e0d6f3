package dev.attune.services.base.cluster;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.Optional;

/**
 * Limits what a restored cluster does automatically. A backup does not know which of its scheduled changes were cancelled later.
 *
 * @param revision the last revision of the backup
 * @param untilAccepted whether notifications wait for {@link RestoreService#accept}
 * @param resumedMillis 0, so that every schedule of the backup is held. Earlier versions stored a time, and held only the schedules up to it
 */
public record RestoreHold(long revision, boolean untilAccepted, long resumedMillis) {
    public static final Bytes KEY = SystemKeys.of("cluster/restore-hold");

    /** Reads this node's state. */
    public static Optional<RestoreHold> read(KeyspaceClient store) {
        return store.one(KEY, ReadLevel.STALE).map(each -> Records.read(each.value(), RestoreHold.class));
    }

    /** Returns whether the cluster was restored on hold, and is not accepted yet. */
    public static boolean isActive(KeyspaceClient store) {
        return read(store).filter(RestoreHold::untilAccepted).isPresent()
                && store.one(RestoreService.ACCEPTED, ReadLevel.STALE).isEmpty();
    }

    public Operation store() {
        return Operation.Put.of(KEY, Records.write(this));
    }
}
