package dev.attune.health.bake;

import dev.attune.health.work.Reference;
import dev.attune.health.work.TrafficLog;
import org.jspecify.annotations.Nullable;

/** A write or a tuning step in a {@link Bake}. Not thread-safe. */
final class BakedChange {
    static final long NEVER = Long.MAX_VALUE;

    /** Harm that begins within 30 seconds of a change began with it. */
    private static final int PROMPT_STEPS = 3;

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

    final long number;
    Kind kind = Kind.IN_PROGRESS;
    /** When it took effect, or began. */
    long step;
    /** When it gets its verdict; {@link #NEVER} while it is in progress, and once it has one. */
    long verdictStep = NEVER;

    WriteFacts facts = WriteFacts.NONE;
    /** Whether it was made during an incident. */
    boolean isRepair;
    /** Whether that incident still hides what it does. */
    boolean isHidden;
    /** How the application changed when it was released; null until that is known. */
    @Nullable Trend trend;

    // Harm in this time may be its work.
    private long fromStep = NEVER;
    private long untilStep;

    BakedChange(long number) {
        this.number = number;
    }

    void enter(Kind next, long now, long endStep) {
        fromStep = kind == Kind.IN_PROGRESS ? Math.min(fromStep, now) : now;
        kind = next;
        step = now;
        untilStep = endStep;
    }

    /** Looks at the application once its release has had the time to show. An incident does not hide a write that makes it worse at once. */
    void observe(TrafficLog log, Reference reference) {
        if (kind != Kind.RELEASED || trend != null || log.step() < step + Trend.countSteps(reference.stepsPerReport()))
            return;
        trend = Trend.across(log, step, reference, facts.release());
        if (trend == Trend.WORSE) isHidden = false;
    }

    /** Makes it a suspect for the harm from a step on, because its incident no longer explains that. */
    void reveal(long now) {
        isHidden = false;
        fromStep = now;
        untilStep = Math.max(untilStep, now + Bake.CONTINUED_STEPS);
    }

    boolean isOpen() {
        return kind == Kind.ON_CANARY || kind == Kind.IN_PROGRESS;
    }

    /** Returns whether a person or a pipeline made it, and it is no undo. */
    boolean isWrite() {
        return isOpen() || kind == Kind.RELEASED;
    }

    /** Returns whether an incident eased when it was released, or on its canary. */
    boolean mayHaveRepaired() {
        return isRepair && (trend == Trend.BETTER || facts.test() == WriteFacts.Test.PASSED);
    }

    /** Returns when it took effect, or when its incident stopped hiding it. */
    long sinceStep() {
        return Math.max(step, fromStep);
    }

    /** Returns whether the application got worse with it, or stayed harmed after its incident had eased. */
    boolean explainsLastingHarm() {
        return trend == Trend.WORSE || fromStep > step;
    }

    /** Returns whether its time had ended before a step. */
    boolean hasEnded(long now) {
        return !isHidden && now > untilStep;
    }

    /** Returns whether it can explain harm that had begun by a step. */
    boolean fits(long onset) {
        return onset < untilStep && (fromStep <= onset || trend == Trend.WORSE);
    }

    /** Returns whether harm that it fits began or grew with it. The start of a hang is only roughly known. */
    boolean isPrompt(long onset) {
        return onset - sinceStep() <= (trend == Trend.WORSE ? TrafficLog.MINUTE_STEPS : PROMPT_STEPS);
    }
}
