package dev.attune.health.bake;

/**
 * A write or a tuning step in a {@link Bake}.
 *
 * @param step when it took effect, or began
 * @param endStep the end of its time; {@link Long#MAX_VALUE} while it is in progress
 * @param judged whether it needs no further verdict, unless it becomes a suspect
 * @param hadCanary whether a canary got it before the other instances
 * @param worsened whether it is a repair with which the application got clearly worse
 */
record BakedChange(
        Kind kind, long step, long endStep, boolean judged, WriteExcuse excuse, boolean hadCanary, boolean worsened) {
    enum Kind {
        /** Only one instance has it. */
        ON_CANARY,
        /** Any number of instances may have it. */
        IN_PROGRESS,
        RELEASED,
        /** It undoes something in this bake time. */
        UNDO,
        TUNING_STEP
    }

    BakedChange(Kind kind, long step, long endStep, boolean judged, WriteExcuse excuse) {
        this(kind, step, endStep, judged, excuse, kind == Kind.ON_CANARY, false);
    }

    boolean isOpen() {
        return kind == Kind.ON_CANARY || kind == Kind.IN_PROGRESS;
    }

    /** Returns whether a person or a pipeline made it, and it is no undo. */
    boolean isWrite() {
        return isOpen() || kind == Kind.RELEASED;
    }

    /** Returns whether the harm after it is that of the incident before it. */
    boolean isBlameless() {
        return excuse.isRepair() && !worsened;
    }

    BakedChange markJudged() {
        return new BakedChange(kind, step, endStep, true, excuse, hadCanary, worsened);
    }

    BakedChange markWorsened() {
        return new BakedChange(kind, step, endStep, judged, excuse, hadCanary, true);
    }

    /** Returns the next state of the same change. */
    BakedChange continueAs(BakedChange next) {
        return new BakedChange(
                next.kind,
                next.step,
                next.endStep,
                next.judged,
                next.excuse,
                hadCanary || next.hadCanary,
                next.worsened);
    }
}
