package dev.attune.client.config;

import dev.attune.model.config.ConfigUpdate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the updates that a subscription must refuse: corrupt ones, and those of another server cluster or an earlier
 * revision (guarantee S5).
 */
final class UpdateValidator {
    private static final System.Logger LOG = System.getLogger(ConfigFeed.class.getName());

    private UpdateValidator() {}

    /** Returns the problem, if a file does not match its hash. */
    static Optional<String> findDamage(ConfigUpdate update) {
        return update.files().stream()
                .filter(file -> !SnapshotStore.sha256(file.text()).equals(file.sha256()))
                .findFirst()
                .map(file -> file.file() + " does not match its hash");
    }

    /**
     * Returns why an update cannot follow what the subscription has.
     *
     * @param source the source of the last accepted snapshot
     * @param known the newest state that was active or cached; null if there is none, or if its cluster was restored
     */
    static Optional<String> findConflict(
            ConfigUpdate update, String cluster, ConfigSource source, SnapshotStore.@Nullable Saved known) {
        boolean sameCluster = known != null && known.clusterId().equals(cluster);
        // A process never mixes two clusters. If it has no values yet, it accepts the cluster it is configured for.
        if (known != null && !sameCluster && source != ConfigSource.NONE)
            return Optional.of("cluster " + cluster + " (expected: " + known.clusterId()
                    + "); to follow the new cluster, remove this application's local snapshots and start it again");
        if (known != null && sameCluster && update.revision() < known.state().revision())
            return Optional.of("revision " + update.revision() + " is behind "
                    + known.state().revision()
                    + ": the server was restored from an older copy; to follow it, stop this process and remove its"
                    + " local snapshots");
        if (!update.complete() && source != ConfigSource.CENTRE)
            return Optional.of("the first update of this connection was refused; restart this application");
        if (known != null && !sameCluster)
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the local snapshot is of cluster " + known.clusterId() + ", now following " + cluster);
        return Optional.empty();
    }
}
