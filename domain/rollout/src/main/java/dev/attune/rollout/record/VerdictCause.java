package dev.attune.rollout.record;

/** What a verdict means beyond its judgement. Wire-stable, and stored like a {@link TargetCause}. */
public enum VerdictCause {
    /** The guards did not run to their end, so the verdict is undecided. */
    UNEVALUATED("the guards could not be evaluated: "),
    /** A protected write passes a stage that proves little. */
    UNJUDGED("the canary could not judge "),
    /** The canary of a protected write has failed. That may have another cause, unless its value is already withdrawn. */
    DOUBT("it was stopped "),
    /** The canary has no work, and another instance has. */
    IDLE("another canary is needed: "),
    /** The value is withdrawn, and the instances are well enough for a test. */
    WELL("the instances are well"),
    /** The doubt about a protected write cannot be settled. */
    UNTESTED("no test is possible: "),
    /** No decision depends on the reason. */
    OTHER("");

    private final String stored;

    VerdictCause(String stored) {
        this.stored = stored;
    }

    /** Returns the reason to store for this cause. */
    public String encode(String detail) {
        return stored + detail;
    }
}
