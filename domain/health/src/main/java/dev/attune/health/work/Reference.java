package dev.attune.health.work;

import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * How an application did before a write.
 *
 * @param step the step of the write
 * @param usual about ten minutes, without outages and the periods in which harm was found
 * @param latest the last moments, which show an incident that had already begun
 * @param stepSeconds the length of a step
 * @param stepsPerReport 6 for an application that reports once a minute, as with OpenTelemetry's defaults
 * @param longHistory whether the application has been followed for an hour, which new errors need
 * @param steady whether each minute of the last hour had a request
 * @param steadyOperations the operations of other work that had some in each minute of the last hour
 */
public record Reference(
        long step,
        Period usual,
        Period latest,
        double stepSeconds,
        int stepsPerReport,
        boolean longHistory,
        boolean steady,
        Set<String> steadyOperations) {
    private static final int STEPS_MIN = 12;
    private static final int SUCCESSES_MIN = 10;

    /** Creates a reference without steady operations. */
    public Reference(
            long step,
            Period usual,
            Period latest,
            double stepSeconds,
            int stepsPerReport,
            boolean longHistory,
            boolean steady) {
        this(step, usual, latest, stepSeconds, stepsPerReport, longHistory, steady, Set.of());
    }

    /** Returns the reference for one kind of work. */
    public Reference select(WorkKind kind) {
        return limitTo(each -> each.select(kind));
    }

    /** Returns whether any kind of work had enough successes to compare with. */
    public boolean coversAnyKind() {
        return usual.listKinds().stream().anyMatch(each -> select(each).covers(Period.ALL));
    }

    public boolean isTooShort() {
        return usual.steps() < STEPS_MIN;
    }

    /** Returns whether an incident that had already begun would show. */
    public boolean knowsLatest() {
        return latest.steps() > 0;
    }

    /** Returns whether an operation, or {@link Period#ALL}, had enough successes to compare with. */
    public boolean covers(String operation) {
        return !isTooShort() && usual.countSuccesses(operation, usual) >= SUCCESSES_MIN;
    }

    /** Returns whether the work in progress of a period hangs. */
    public WorkProgress readProgress(Period now) {
        return WorkProgress.of(now, usual, stepSeconds);
    }

    /** Returns a reference that knows only this usual period, and neither an incident nor new errors. */
    public Reference withUsual(Period other) {
        return new Reference(step, other, other, stepSeconds, stepsPerReport, false, steady);
    }

    /** Returns this reference as if its last moments had been usual. */
    public Reference withoutIncident() {
        return new Reference(step, usual, usual, stepSeconds, stepsPerReport, longHistory, steady, steadyOperations);
    }

    /** Returns this reference with one kind of other work from another. */
    public Reference withKindOf(Reference other, WorkKind kind) {
        return new Reference(
                step,
                usual.withOther(kind, other.usual.select(kind)),
                latest.withOther(kind, other.latest.select(kind)),
                stepSeconds,
                stepsPerReport,
                longHistory,
                steady,
                steadyOperations);
    }

    /** Returns the reference for a part of the application. */
    public Reference limitTo(UnaryOperator<Period> part) {
        return new Reference(
                step,
                part.apply(usual),
                part.apply(latest),
                stepSeconds,
                stepsPerReport,
                longHistory,
                steady,
                steadyOperations);
    }
}
