package dev.attune.rollout.record;

import java.util.stream.Stream;

/** Why a verdict says little about the release. Wire-stable, and stored like a {@link TargetCause}. */
public enum VerdictCause {
    /** The guards did not run to their end, so the verdict is undecided. */
    UNEVALUATED("the guards could not be evaluated: "),
    /** A protected write passes a stage that proves little. */
    UNJUDGED("the canary could not judge "),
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

    /** Returns the cause of the reason that is stored in a verdict or its evidence. */
    public static VerdictCause decode(String reason) {
        return Stream.of(values())
                .filter(each -> reason.startsWith(each.stored))
                .findFirst()
                .orElseThrow();
    }
}
