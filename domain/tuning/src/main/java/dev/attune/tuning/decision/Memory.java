package dev.attune.tuning.decision;

import dev.attune.model.Bytes;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.tuning.control.ModelCheck;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ThresholdController;
import dev.attune.tuning.guard.GuardState;
import java.util.List;

/**
 * What a policy remembers from tick to tick. Part of every record, so that a new leader goes on where the last one stood.
 *
 * @param guards of the key
 * @param threshold of a threshold policy
 * @param check of the model of a goal policy
 * @param move the last change that was made
 * @param missingSinceMillis since when signals are missing; the greatest long while they are not
 * @param tripped why the policy is no longer trusted; empty while it is
 * @param goal the encoded state of a goal policy; empty at the start
 */
public record Memory(
        GuardState guards,
        ThresholdController.State threshold,
        ModelCheck check,
        Move move,
        long missingSinceMillis,
        String tripped,
        Bytes goal) {
    /**
     * A change that was made and whose effect was not judged yet.
     *
     * @param atMillis when; the least long for none
     * @param from the value before, of the proxy if there is one
     * @param to the value after
     * @param metric that was to be expected without the change
     */
    public record Move(long atMillis, double from, double to, double metric) {
        /** None. */
        public static final Move NONE = new Move(Long.MIN_VALUE, 0, 0, 0);
    }

    /** A policy that has just begun. */
    public static Memory start(int changesPerHour, long nowMillis) {
        return new Memory(
                GuardState.start(changesPerHour, nowMillis),
                ThresholdController.State.START,
                ModelCheck.START,
                Move.NONE,
                Long.MAX_VALUE,
                "",
                Bytes.EMPTY);
    }

    /** After the last change was taken back: its value is barred, and a second time within an hour trips the policy. */
    public Memory rolledBack(Setting value, Setting from, long nowMillis) {
        GuardState after = guards.rolledBack(value, from, nowMillis);
        String why = after.tripped(nowMillis) ? "two changes were rolled back within an hour" : tripped;
        return new Memory(after, threshold, check, Move.NONE, missingSinceMillis, why, goal);
    }

    /** After a person looked at a tripped policy and trusts it again. */
    public Memory trustedAgain() {
        GuardState forgiven = new GuardState(
                guards.changedMillis(), guards.budget(), guards.wishes(), guards.quarantines(), List.of());
        return new Memory(forgiven, threshold, ModelCheck.START, Move.NONE, missingSinceMillis, "", Bytes.EMPTY);
    }

    public Memory withGuards(GuardState state) {
        return new Memory(state, threshold, check, move, missingSinceMillis, tripped, goal);
    }

    Memory withThreshold(ThresholdController.State state) {
        return new Memory(guards, state, check, move, missingSinceMillis, tripped, goal);
    }

    Memory withMove(ModelCheck checked, Move last) {
        return new Memory(guards, threshold, checked, last, missingSinceMillis, tripped, goal);
    }

    Memory withMissingSince(long millis) {
        return new Memory(guards, threshold, check, move, millis, tripped, goal);
    }

    Memory withGoal(Bytes state) {
        return new Memory(guards, threshold, check, move, missingSinceMillis, tripped, state);
    }

    /** Returns the memory of a policy that only recommends from now on. An earlier reason stays, and an empty one changes nothing. */
    public Memory trip(String why) {
        return new Memory(guards, threshold, check, move, missingSinceMillis, tripped.isEmpty() ? why : tripped, goal);
    }

    /** Appends the stored form. The goal's state comes last, where version 26f2b12 does not read. Nothing may follow it. */
    public void write(Encoder out) {
        writeWithoutGoal(out);
        if (!goal.isEmpty()) out.bytes(goal);
    }

    void writeWithoutGoal(Encoder out) {
        guards.write(out);
        threshold.write(out);
        check.write(out);
        out.fixed64(move.atMillis());
        out.fixed64(Double.doubleToRawLongBits(move.from())).fixed64(Double.doubleToRawLongBits(move.to()));
        out.fixed64(Double.doubleToRawLongBits(move.metric()))
                .fixed64(missingSinceMillis)
                .text(tripped);
    }

    /** Reads what {@link #write} wrote. */
    public static Memory read(Decoder in) {
        Memory memory = readWithoutGoal(in);
        return in.remaining() > 0 ? memory.withGoal(in.bytes()) : memory;
    }

    static Memory readWithoutGoal(Decoder in) {
        GuardState guards = GuardState.read(in);
        ThresholdController.State threshold = ThresholdController.State.read(in);
        ModelCheck check = ModelCheck.read(in);
        Move move = new Move(
                in.fixed64(),
                Double.longBitsToDouble(in.fixed64()),
                Double.longBitsToDouble(in.fixed64()),
                Double.longBitsToDouble(in.fixed64()));
        return new Memory(guards, threshold, check, move, in.fixed64(), in.text(), Bytes.EMPTY);
    }
}
