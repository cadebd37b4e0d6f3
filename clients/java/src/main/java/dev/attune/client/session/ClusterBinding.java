package dev.attune.client.session;

import dev.attune.model.ErrorCode;
import dev.attune.model.session.ServerFrame;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a session is bound to. A session refuses other clusters (S5), except a restored copy of its own cluster that an
 * administrator has accepted. A session whose options name a cluster id refuses that copy, too.
 */
public final class ClusterBinding {
    private static final System.Logger LOG = System.getLogger(ClusterBinding.class.getName());

    private final boolean pinned;
    private volatile @Nullable String id;
    private volatile @Nullable String cachedId;
    private volatile List<String> predecessors = List.of();
    private volatile String lastRefused = "";

    ClusterBinding(@Nullable String pinnedId) {
        this.pinned = pinnedId != null;
        this.id = pinnedId;
    }

    @Nullable String id() {
        return id;
    }

    /** Refuses other clusters than this one, whose cached values are in use. Has no effect once a cluster has responded. */
    public void expect(String cached) {
        cachedId = cached;
    }

    /** Returns whether an administrator accepted the current cluster as the restored copy of an earlier one. */
    public boolean succeeds(String earlierId) {
        return predecessors.contains(earlierId);
    }

    /**
     * Returns whether the link may be used, and closes it otherwise. Each refused cluster is logged once.
     *
     * @param connected whether the bound cluster still responds, so that there is no reason to switch
     */
    boolean accepts(Link link, String offered, boolean connected) {
        String bound = id == null ? cachedId : id;
        if (bound == null || bound.equals(offered)) return true;
        if (!pinned && !connected && link.predecessors().contains(bound)) return true;
        String reason = link.endpoint().getAuthority() + ": cluster " + offered + " (expected: " + bound + ")";
        if (!offered.equals(lastRefused) && !offered.isEmpty()) {
            lastRefused = offered;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "refused " + reason
                            + "; keeping the last values. If the cluster was restored from a backup, restart this"
                            + " application or have an administrator run: attune cluster accept-restore");
        }
        link.close(reason);
        return false;
    }

    /** Binds to the cluster of an accepted link. Returns whether that replaces another cluster. */
    boolean bind(Link link, String offered) {
        String former = id;
        predecessors = link.predecessors();
        id = offered;
        if (former == null || former.equals(offered)) return false;
        LOG.log(System.Logger.Level.WARNING, "switched from cluster " + former + " to its restored copy " + offered);
        return true;
    }

    /** Returns the frame that ends a stream which cannot continue in the restored cluster. */
    static ServerFrame.Cancelled cancellation(Stream stream) {
        return new ServerFrame.Cancelled(
                stream.id,
                ErrorCode.FAILED_PRECONDITION,
                "the cluster was restored from a backup: read the keys again and start a new watch",
                0);
    }
}
