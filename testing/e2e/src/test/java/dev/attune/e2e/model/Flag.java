package dev.attune.e2e.model;

/** An option of a step. */
enum Flag {
    EMERGENCY,
    /** The rollback to a time includes rotated secrets. */
    SECRETS,
    /** The source is applied by a staged rollout. */
    STAGED,
    /** If the source's request waits, it is approved and the source is applied again. */
    APPROVE,
    /** The source may overwrite what was stopped, rolled back or set in an emergency. */
    OVERRULE
}
