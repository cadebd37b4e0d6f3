package dev.attune.rollout.record;

import dev.attune.model.rollout.Judgement;

/** Why a rollout is at its present step. Wire-stable, and stored like a {@link TargetCause}. */
public enum StepCause {
    /** An operator has paused the rollout, and not the server. */
    PAUSED_BY_COMMAND("paused by "),
    /** An operator has stopped the rollout. The reasons of earlier versions have no such cause. */
    STOPPED_BY_COMMAND("stopped by "),
    /** The files were switched without a canary, because the fleet is in a crash loop. */
    CRASH_LOOP("no instance was running, so the next processes to start tested the release"),
    /** A tuning step or a test was rolled back so that a write could have its canary. That says nothing about its value. */
    GAVE_WAY("it gave way to a write by "),
    /** The first test of a protected write has failed, and its value is withdrawn until the second. */
    TEST_FAILED("the first test failed "),
    /** The value of a protected write is withdrawn from a canary without work. */
    CANARY_IDLE("the test begins again, because "),
    /** A protected write is rolled back without evidence against it. */
    UNTESTED("it could not be tested: "),
    /** A protected write has passed a stage that proves little. */
    NOT_JUDGED(VerdictRecord.describe(Judgement.NOT_JUDGED, "")),
    /** No decision depends on the reason. */
    OTHER("");

    private final String stored;

    StepCause(String stored) {
        this.stored = stored;
    }

    /** Returns the reason to store for this cause. A detail may be appended. */
    public String encode() {
        return stored;
    }
}
