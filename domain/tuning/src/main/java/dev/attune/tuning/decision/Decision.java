package dev.attune.tuning.decision;

import dev.attune.model.Bytes;
import dev.attune.model.wire.Encoder;
import dev.attune.tuning.control.GoalController;
import dev.attune.tuning.control.Proposal;
import dev.attune.tuning.guard.GuardOutcome;
import dev.attune.tuning.guard.RefusalReason;

/**
 * The inputs and the result of one tick of a policy. Immutable. Its encoding is canonical, so equal decisions have
 * equal bytes. The encoding includes the reasons: if such a text changes, decisions that were stored with the old text
 * no longer replay.
 *
 * @param decider the policy, its version and its key
 * @param tick the inputs
 * @param before the memory before the tick
 * @param proposal the controller's proposal
 * @param guards the result of the safety checks
 * @param after the memory after the tick
 */
public record Decision(
        Decider decider,
        Tick tick,
        Memory before,
        Proposal proposal,
        GuardOutcome guards,
        Outcome outcome,
        Memory after) {
    private static final int FORMAT = 1;

    /** Returns the record, from which the decision replays: the inputs, the result, and a goal's states. */
    public Bytes toBytes() {
        Encoder out = new Encoder(512);
        out.byteValue(FORMAT).text(decider.policy()).text(decider.version()).text(decider.key());
        tick.write(out);
        before.writeWithoutGoal(out);
        proposal.to().write(out);
        out.bool(proposal.change()).bool(proposal.urgent()).text(proposal.reason());
        out.varint(proposal.evidence().size());
        proposal.evidence().forEach((name, value) -> out.text(name).fixed64(Double.doubleToRawLongBits(value)));
        out.text(guards.refusal() == null ? "" : guards.refusal().name()).text(guards.detail());
        guards.to().write(out);
        out.text(guards.clamped()).varint(guards.passed().size());
        for (String guard : guards.passed()) out.text(guard);
        outcome.write(out);
        after.writeWithoutGoal(out);
        if (!before.goal().isEmpty() || !after.goal().isEmpty())
            out.bytes(before.goal()).bytes(after.goal());
        return out.toBytes();
    }

    static int format() {
        return FORMAT;
    }

    /** Returns whether a value must be written now. */
    public boolean applies() {
        return outcome == Outcome.APPLY;
    }

    /** Returns whether the metric is known to meet the goal, also if a safety check kept the controller from running. */
    public boolean meetsGoal() {
        return measureExcess() <= 0;
    }

    /** Returns whether the policy has a goal, and its metric is known. */
    public boolean measuresGoal() {
        return !Double.isNaN(measureExcess());
    }

    /** Returns whether the goal is missed, and something other than its own pace keeps an acting policy from changing the key. */
    public boolean isKeptFromGoal() {
        RefusalReason refusal = guards.refusal();
        if (refusal == null || tick.mode().compareTo(Mode.APPROVE) < 0) return false;
        return switch (refusal) {
            case KILLED, PINNED, FROZEN, BUSY, CONFLICT, BUDGET, QUARANTINE, BLAST, TRIPPED, UNACKNOWLEDGED ->
                measureExcess() > 0;
            case NO_DATA, TOO_SMALL, STABILIZING, COOLDOWN, CLAMPED, NOT_BINDING -> false;
        };
    }

    private double measureExcess() {
        return decider.controller() instanceof GoalController controller
                ? controller.goal().excess(tick.value("metric"))
                : Double.NaN;
    }
}
