package dev.attune.model.rollout;

/** The instances that a rollout may restart. Each scope includes the earlier ones. The ordinal is the wire number. */
public enum RestartScope {
    /** No instance. An instance that applies a release by restarting does so at once. */
    NONE,
    /** Instances that apply every release by restarting, such as {@code attune exec}. They wait for their turn. */
    SUPERVISED,
    /** Also instances on which a key of the latest change is not live. */
    CHANGED,
    /** Also instances on which a key of an earlier change is not live. */
    PENDING,
    /** Every restartable instance, whatever the statuses of its keys. */
    ALL;

    /** Returns whether this scope restarts an instance whose narrowest scope is {@code need}. */
    public boolean includes(RestartScope need) {
        return need != NONE && compareTo(need) >= 0;
    }
}
