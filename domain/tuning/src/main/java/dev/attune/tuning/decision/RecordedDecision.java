package dev.attune.tuning.decision;

import dev.attune.model.Bytes;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.MalformedException;
import dev.attune.tuning.control.Proposal;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.guard.GuardOutcome;
import dev.attune.tuning.guard.RefusalReason;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A decoded decision record, for readers that do not have the policy that made it.
 *
 * @param policy the policy's name
 * @param version the version of the policy's text
 * @param key the key that the decision is about
 */
public record RecordedDecision(
        String policy,
        String version,
        String key,
        Tick tick,
        Memory before,
        Proposal proposal,
        GuardOutcome guards,
        Outcome outcome,
        Memory after) {
    private static final int CLIMB_FORMAT = 2;

    /**
     * Reads what {@link Decision#toBytes} wrote.
     *
     * @throws MalformedException if the record is malformed
     */
    public static RecordedDecision read(Bytes record) {
        Decoder in = new Decoder(record);
        int format = in.byteValue();
        if (format != Decision.format())
            throw new MalformedException("record: format " + format + " (expected: " + Decision.format() + ")");
        String policy = in.text();
        String version = in.text();
        String key = in.text();
        Tick tick = Tick.read(in);
        Memory before = Memory.readWithoutGoal(in);
        Proposal proposal = proposal(in);
        String refused = in.text();
        @Nullable RefusalReason refusal = refused.isEmpty() ? null : refusal(refused);
        String detail = in.text();
        Setting to = Setting.read(in);
        String clamped = in.text();
        List<String> passed = new ArrayList<>();
        for (int i = in.count(1); i > 0; i--) passed.add(in.text());
        Outcome outcome = Outcome.read(in);
        Memory after = Memory.readWithoutGoal(in);
        if (in.remaining() > 0) {
            before = before.withGoal(in.bytes());
            after = after.withGoal(in.bytes());
        }
        in.expectEnd();
        GuardOutcome guards = new GuardOutcome(refusal, detail, to, clamped, passed, after.guards());
        return new RecordedDecision(policy, version, key, tick, before, proposal, guards, outcome, after);
    }

    /** Returns whether a stored record is that of hill climbing, which {@link #read} refuses. Its summary is stored beside it. */
    public static boolean isOfHillClimbing(Bytes record) {
        return new Decoder(record).byteValue() == CLIMB_FORMAT;
    }

    private static Proposal proposal(Decoder in) {
        Setting to = Setting.read(in);
        boolean change = in.bool();
        boolean urgent = in.bool();
        String reason = in.text();
        TreeMap<String, Double> evidence = new TreeMap<>();
        for (int i = in.count(9); i > 0; i--) evidence.put(in.text(), Double.longBitsToDouble(in.fixed64()));
        return new Proposal(to, change, urgent, reason, evidence);
    }

    private static RefusalReason refusal(String name) {
        try {
            return RefusalReason.valueOf(name);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("refusal: unknown code", e);
        }
    }
}
