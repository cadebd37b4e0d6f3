package dev.attune.config.instance;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import org.jspecify.annotations.Nullable;

/**
 * The replicated summary of one application's instances on one node. The node rewrites it after instances have connected, left or reported, so a
 * watch of its key shows when to query the node again. It has no lease: it outlives the node, and says how many instances are unaccounted for.
 * Only a node that stops in an orderly way attaches one, for the time in which its voters move to other nodes.
 *
 * @param run identifies the process of the node, which changes with every restart
 * @param voting whether one of the instances votes, or a voter is expected to reconnect; null if the node does not say
 */
public record InstanceSummary(
        int instances, int run, @Nullable Boolean voting) {
    /** The keys of summaries, node leases and stored {@link InstanceRecord}s. */
    public static final KeyRange ALL_INSTANCE_KEYS = KeyRange.prefix(SystemKeys.of("instance"));

    /** The summaries of all environments. */
    public static final KeyRange ALL = KeyRange.prefix(SystemKeys.of("instance-summary/"));

    /** One key for each node that serves instances, attached to the lease of that node. */
    public static final KeyRange NODES = KeyRange.prefix(SystemKeys.of("instance-node/"));

    public InstanceSummary(int instances, int run) {
        this(instances, run, null);
    }

    public static Bytes key(InstanceScope scope, String node) {
        return SystemKeys.join("instance-summary/", scope.toPrefix(), node);
    }

    public static KeyRange range(InstanceScope scope) {
        return KeyRange.prefix(key(scope, ""));
    }

    public static Bytes nodeKey(String node) {
        return SystemKeys.of("instance-node/" + node);
    }

    /** Returns the node in a {@link #key} or a {@link #nodeKey}. */
    public static String parseNode(Bytes key) {
        String text = key.toUtf8();
        return text.substring(text.lastIndexOf('/') + 1);
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static InstanceSummary decode(Bytes stored) {
        return Records.read(stored, InstanceSummary.class);
    }
}
