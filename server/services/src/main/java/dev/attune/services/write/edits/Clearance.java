package dev.attune.services.write.edits;

/** The checks of the {@code ReleaseGate} that a batch has already passed elsewhere. */
public enum Clearance {
    /** A direct write. */
    NONE(false, false),
    /** A rollout, whose strategy was chosen by its rollout policy or by name. */
    ROLLOUT(false, true),
    /** A change that has its approvals and was checked against freezes. */
    APPROVED(true, false),
    /** The rollback of a change. Its deletions undo the creation of files. */
    UNDO(false, true),
    /** An approved change with a strategy, a decision of a tuning policy, or a dry run. */
    FULL(true, true);

    private final boolean approved;
    private final boolean hasStrategy;

    Clearance(boolean approved, boolean hasStrategy) {
        this.approved = approved;
        this.hasStrategy = hasStrategy;
    }

    public boolean isApproved() {
        return approved;
    }

    public boolean hasStrategy() {
        return hasStrategy;
    }
}
