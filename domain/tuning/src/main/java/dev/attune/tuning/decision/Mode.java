package dev.attune.tuning.decision;

/** How much a policy may do automatically, in ascending order. */
public enum Mode {
    /** Not evaluated. */
    OFF,
    /** Records decisions without recommending them. */
    SHADOW,
    /** Recommends changes. */
    RECOMMEND,
    /** Applies changes after a user approves them. */
    APPROVE,
    /** Applies changes automatically. */
    AUTO
}
