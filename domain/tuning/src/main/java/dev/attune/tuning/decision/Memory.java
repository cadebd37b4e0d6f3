package dev.attune.tuning.decision;

import dev.attune.model.Bytes;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ThresholdController;
import dev.attune.tuning.guard.GuardState;
import java.util.List;

/**
 * The state of a policy between ticks. It is part of every decision record, so that a new leader continues where the
 * previous one stopped.
 *
 * @param guards the state of the key's safety checks
 * @param threshold the state of a threshold policy
 * @param missingSinceMillis since when metrics are missing; {@link Long#MAX_VALUE} if they are not
 * @param tripped why the policy is tripped and only recommends; empty if it is not
 * @param goal the encoded state of a goal policy; empty at the start
 */
public record Memory(
        GuardState guards, ThresholdController.State threshold, long missingSinceMillis, String tripped, Bytes goal) {

    /** Returns the initial state. */
    public static Memory start(int changesPerHour, long nowMillis) {
        return new Memory(
                GuardState.start(changesPerHour, nowMillis),
                ThresholdController.State.START,
                Long.MAX_VALUE,
                "",
                Bytes.EMPTY);
    }

    /** Blocks a value that was rolled back. The second rollback within an hour trips the policy. */
    public Memory rolledBack(Setting value, Setting from, long nowMillis) {
        GuardState after = guards.rolledBack(value, from, nowMillis);
        String why = after.tripped(nowMillis) ? "two changes were undone within an hour" : tripped;
        return new Memory(after, threshold, missingSinceMillis, why, goal);
    }

    /** Returns the state after a user has resumed a tripped policy. */
    public Memory resumed() {
        GuardState forgiven = new GuardState(
                guards.changedMillis(), guards.budget(), guards.wishes(), guards.quarantines(), List.of());
        return new Memory(forgiven, threshold, missingSinceMillis, "", Bytes.EMPTY);
    }

    /** Returns the state for a new declared value, which a threshold must not replace with the value from before its incident. */
    public Memory withoutIncident() {
        return withThreshold(ThresholdController.State.START);
    }

    /** Returns the state in which a threshold returns to this value after its incident. */
    public Memory withDeclared(Setting declared) {
        return withThreshold(threshold.returningTo(declared));
    }

    public Memory withGuards(GuardState state) {
        return new Memory(state, threshold, missingSinceMillis, tripped, goal);
    }

    public Memory withThreshold(ThresholdController.State state) {
        return new Memory(guards, state, missingSinceMillis, tripped, goal);
    }

    Memory withMissingSince(long millis) {
        return new Memory(guards, threshold, millis, tripped, goal);
    }

    Memory withGoal(Bytes state) {
        return new Memory(guards, threshold, missingSinceMillis, tripped, state);
    }

    /** Returns the memory of a policy that only recommends from now on. An earlier reason stays, and an empty one changes nothing. */
    public Memory trip(String why) {
        return new Memory(guards, threshold, missingSinceMillis, tripped.isEmpty() ? why : tripped, goal);
    }

    /** Appends the stored form. The goal's state comes last, where version 26f2b12 does not read. Nothing may follow it. */
    public void write(Encoder out) {
        writeWithoutGoal(out);
        if (!goal.isEmpty()) out.bytes(goal);
    }

    void writeWithoutGoal(Encoder out) {
        guards.write(out);
        threshold.write(out);
        // Earlier versions stored the checks of a fixed gain and the last move here. These bytes say that there are
        // none.
        out.varint(0).varint(0).fixed64(Long.MIN_VALUE).fixed64(0).fixed64(0).fixed64(0);
        out.fixed64(missingSinceMillis).text(tripped);
    }

    /** Reads what {@link #write} wrote. */
    public static Memory read(Decoder in) {
        Memory memory = readWithoutGoal(in);
        return in.remaining() > 0 ? memory.withGoal(in.bytes()) : memory;
    }

    static Memory readWithoutGoal(Decoder in) {
        GuardState guards = GuardState.read(in);
        ThresholdController.State threshold = ThresholdController.State.read(in);
        for (int gains = in.count(8); gains > 0; gains--) in.fixed64();
        in.varint();
        for (int i = 0; i < 4; i++) in.fixed64();
        return new Memory(guards, threshold, in.fixed64(), in.text(), Bytes.EMPTY);
    }
}
