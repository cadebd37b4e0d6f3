package dev.attune.services.node.upgrade;

/** Converts one kind of data from below level 6. */
@FunctionalInterface
public interface MigrationStep {
    /**
     * Called on a node that has caught up, before it serves clients or runs the leader's tasks. It may block. The node can be killed at any
     * point, and other nodes can run the same step at the same time, so a step must be idempotent. After a failure, all steps run again.
     * Data that cannot be converted must therefore be reported, and not thrown.
     */
    void run(Migration migration);
}
