package dev.attune.server.membership;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.model.kv.KeyRange;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.server.state.StateHost;
import dev.attune.store.Store;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * Caches the announced voters of each scope. The key index shows whether an entry is current, so a result is as new as a read of this node's
 * state, which a watch could not guarantee. Thread-safe.
 */
public final class RosterCache {
    private static final int SCOPES_MAX = 1024;

    private final StateHost host;
    private final BiFunction<InstanceScope, Map<String, Boolean>, VoterRoster> reader;
    private final Map<InstanceScope, CachedRoster> cached = new ConcurrentHashMap<>();

    private record CachedRoster(VoterRoster roster, Map<String, Boolean> others, KeyRange summaries, long revision) {
        /** Compaction removes deletes from the index, so it counts as a change. */
        boolean isCurrent(Store store) {
            return store.compactedRevision() <= revision
                    && store.lastChange(InstanceSummary.NODES, store.revision()) <= revision
                    && store.lastChange(summaries, store.revision()) <= revision;
        }
    }

    public RosterCache(StateHost host, BiFunction<InstanceScope, Map<String, Boolean>, VoterRoster> reader) {
        this.host = host;
        this.reader = reader;
    }

    /** @param others the other members, on which a roster depends too */
    public VoterRoster read(InstanceScope scope, Map<String, Boolean> others) {
        CachedRoster known = cached.get(scope);
        if (known != null && known.others.equals(others) && host.inspect(known::isCurrent)) return known.roster;
        long revision = host.revision();
        VoterRoster roster = reader.apply(scope, others);
        if (cached.size() >= SCOPES_MAX) cached.clear();
        cached.put(scope, new CachedRoster(roster, others, InstanceSummary.range(scope), revision));
        return roster;
    }
}
