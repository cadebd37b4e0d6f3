package dev.attune.tuning.decision;

/** How a tick ended. */
public enum Outcome {
    /** The change is to be made now. */
    APPLY,
    /** The change waits for approval. */
    AWAIT_APPROVAL,
    /** The change is only recommended. */
    RECOMMENDED,
    /** The change is recorded only. */
    SHADOWED,
    /** No change was proposed. */
    NOTHING,
    /** A safety check refused the proposal, or prevented the evaluation. */
    REFUSED,
    /** The policy is off. */
    OFF;

    static Outcome of(Mode mode) {
        return switch (mode) {
            case OFF -> OFF;
            case SHADOW -> SHADOWED;
            case RECOMMEND -> RECOMMENDED;
            case APPROVE -> AWAIT_APPROVAL;
            case AUTO -> APPLY;
        };
    }
}
