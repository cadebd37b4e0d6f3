package dev.attune.services.write.undo;

/** Where an edit leads, compared with the releases that were current. Approvals and freezes depend on it. */
public enum Direction {
    FORWARD,
    /** Back to what instances had before a canary rule selected them. Unlike an undo, it ends no rollout. */
    RULE_BACK,
    /** Back to the state before the last write. */
    UNDO,
    /** Back to the state before somebody else's rollback or emergency release. */
    OVERRULE,
    /** Back to an older release, or the undo of an older write. */
    FURTHER_BACK
}
