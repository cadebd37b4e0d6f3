package dev.attune.tuning.control;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import org.jspecify.annotations.Nullable;

/** The part of a {@link GoalState} that compares other values of the key with the declared one. Not thread-safe. */
final class ReliefState {
    /** The latest result of the declared value while the goal was missed; null if it is unknown. */
    @Nullable ValueResult atHome;

    /** The result of the value from which the steps in progress started; null without such steps. */
    @Nullable ValueResult start;

    /** The result of the value that was left for the declared one, until both are compared. */
    @Nullable ValueResult left;

    /** The result of the best value, at which the key waits for the system to change; null if it does not wait. */
    @Nullable ValueResult waiting;

    long waitingSinceMillis;

    /** The result from which a step started that has met the goal or come closer, but has not completed more work yet; else null. */
    @Nullable ValueResult unproven;

    /** The nearest value beyond the best one that was no better. */
    double useless = Double.NaN;

    /** How often steps were undone in this incident, and for a capacity in those shortly before it. */
    int failures;

    /** When the declared value last turned out to be worse, or no value could have done better. */
    long comparedMillis;

    /** The time of the last tick, and since when the metric has got worse at every tick. */
    long tickMillis;

    long worseningSinceMillis = GoalState.NEVER;

    /** When the key last had its declared value, and when the goal was last missed. */
    long homeMillis;

    long missedMillis;

    /** The latest long pause between two periods in which the goal was missed. */
    long recurrenceMillis;

    /** The usual metric at the declared value while the goal is met; NaN if it is unknown. */
    double usual = Double.NaN;

    /** The value at which the goal was last met; NaN if it is unknown. */
    double metValue = Double.NaN;

    /** Whether leaving the declared value has helped. */
    boolean helped;

    /** The {@link ValueResult#drift} of the last tick. */
    double drift;

    /**
     * Notes that the goal is met at a value.
     *
     * @param away whether the key has another value than the declared one
     * @param capacity whether the key is a capacity; what its declared value could carry still holds in the next incident
     * @param recent whether the incident is so recent that the next one must not repeat its failed steps
     */
    void endIncident(double value, boolean away, boolean capacity, boolean recent) {
        if (!away || !capacity) atHome = null;
        metValue = unproven == null ? value : unproven.value();
        helped = away;
        start = null;
        left = null;
        if (!capacity || !recent || failures == 0) endSteps();
    }

    void endSteps() {
        start = null;
        left = null;
        failures = 0;
        stopWaiting();
    }

    void waitAt(ValueResult best, long nowMillis) {
        waiting = best;
        waitingSinceMillis = nowMillis;
    }

    void stopWaiting() {
        waiting = null;
        useless = Double.NaN;
    }

    void write(Encoder out) {
        ValueResult.write(out, atHome);
        ValueResult.write(out, start);
        ValueResult.write(out, left);
        ValueResult.write(out, waiting);
        GoalState.writeNumber(out, useless);
        for (long time : new long[] {
            waitingSinceMillis,
            comparedMillis,
            tickMillis,
            worseningSinceMillis,
            homeMillis,
            missedMillis,
            recurrenceMillis
        }) out.varint(time);
        out.varint(failures).bool(helped);
        GoalState.writeNumber(out, metValue);
        GoalState.writeNumber(out, usual);
        GoalState.writeNumber(out, drift);
        ValueResult.write(out, unproven);
    }

    void read(Decoder in) {
        atHome = ValueResult.read(in);
        start = ValueResult.read(in);
        left = ValueResult.read(in);
        waiting = ValueResult.read(in);
        useless = GoalState.readNumber(in);
        waitingSinceMillis = in.varint();
        comparedMillis = in.varint();
        tickMillis = in.varint();
        worseningSinceMillis = in.varint();
        homeMillis = in.varint();
        missedMillis = in.varint();
        recurrenceMillis = in.varint();
        failures = in.varint(Integer.MAX_VALUE);
        helped = in.bool();
        metValue = GoalState.readNumber(in);
        usual = GoalState.readNumber(in);
        drift = GoalState.readNumber(in);
        if (in.remaining() > 0) unproven = ValueResult.read(in);
    }
}
