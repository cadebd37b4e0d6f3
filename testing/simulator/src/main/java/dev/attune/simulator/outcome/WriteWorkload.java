package dev.attune.simulator.outcome;

/** The workloads that the checker judges. */
public enum WriteWorkload {
    /** Good and bad values from competing writers, while instances, connections and nodes fail. */
    FAULTS,
    /** Good values from one writer per file, while instances start and stop in an orderly way. No write may fail. */
    DEPLOYMENTS
}
