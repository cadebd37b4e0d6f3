package dev.attune.tuning.decision;

import dev.attune.model.Bytes;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.guard.RefusalReason;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The inputs and the result of one tick of a hill climbing policy. Immutable. Its encoding is canonical and can be
 * replayed.
 *
 * @param policy the policy's name
 * @param version the version of the policy's text
 * @param keys the keys that the policy changes
 * @param to the values for the trial group or for all instances; the current values if nothing is to be done
 * @param refusal the safety check that refused; null if none did
 * @param reason the explanation for users
 */
public record ClimbDecision(
        String policy,
        String version,
        List<String> keys,
        ClimbTick tick,
        ClimbMemory before,
        Step step,
        List<Setting> to,
        @Nullable RefusalReason refusal,
        String reason,
        ClimbMemory after) {
    private static final int FORMAT = 2;

    /** The action that results from a tick. Stored by its ordinal. */
    public enum Step {
        /** No action: the policy is off. */
        OFF,
        /** No action: a safety check refused. */
        REFUSED,
        /** The trial is only recommended or recorded. */
        SHOWN,
        /** The trial needs approval. */
        ASKED,
        /** The candidate is released to the trial group. */
        TRY,
        /** The trial continues. */
        WATCH,
        /** The candidate is released to all instances. */
        WON,
        /** The candidate is discarded. */
        LOST,
        /** The trial is aborted because a guard failed. */
        HURT,
        /** The trial is aborted without a result, because it is no longer allowed or its data is invalid. */
        WITHDRAWN,
        /** No action: the search has converged, or the day's regret budget is used up. */
        REST;

        /** Returns whether this step ends a running trial. */
        public boolean endsTrial() {
            return this == WON || this == LOST || this == HURT || this == WITHDRAWN;
        }
    }

    public ClimbDecision {
        keys = List.copyOf(keys);
        to = List.copyOf(to);
    }

    /** Returns the key that this decision is about. */
    public String key() {
        return keys.get(turn());
    }

    /** Returns the current value of {@link #key}. */
    public Setting from() {
        return tick.current().get(turn());
    }

    /** Returns the candidate value of {@link #key}; the current value if there is no candidate. */
    public Setting candidate() {
        return to.get(turn());
    }

    private int turn() {
        // A running trial keeps the key with which it began. Otherwise this tick may have advanced to another key.
        boolean ran = step.endsTrial() || step == Step.WATCH;
        int turn = (ran ? before : after).search().turn();
        return Math.min(turn, keys.size() - 1);
    }

    /** Returns the encoded record. */
    public Bytes toBytes() {
        Encoder out = new Encoder(512);
        out.byteValue(FORMAT).text(policy).text(version).varint(keys.size());
        for (String each : keys) out.text(each);
        tick.write(out);
        before.write(out);
        out.varint(step.ordinal()).varint(to.size());
        for (Setting each : to) each.write(out);
        out.text(refusal == null ? "" : refusal.name()).text(reason);
        after.write(out);
        return out.toBytes();
    }

    /** Returns whether a record is a hill climbing decision. */
    public static boolean isClimbRecord(Bytes record) {
        return new Decoder(record).byteValue() == FORMAT;
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws MalformedException if the record is malformed
     */
    public static ClimbDecision read(Bytes record) {
        Decoder in = new Decoder(record);
        int format = in.byteValue();
        if (format != FORMAT) throw new MalformedException("record: format " + format + " (expected: " + FORMAT + ")");
        String policy = in.text();
        String version = in.text();
        List<String> keys = new ArrayList<>();
        for (int i = in.count(1); i > 0; i--) keys.add(in.text());
        ClimbTick tick = ClimbTick.read(in);
        ClimbMemory before = ClimbMemory.read(in);
        Step step = in.enumValue(Step.values());
        List<Setting> to = new ArrayList<>();
        for (int i = in.count(9); i > 0; i--) to.add(Setting.read(in));
        String refused = in.text();
        @Nullable RefusalReason refusal = refused.isEmpty() ? null : RecordedDecision.refusal(refused);
        ClimbDecision read = new ClimbDecision(
                policy, version, keys, tick, before, step, to, refusal, in.text(), ClimbMemory.read(in));
        in.expectEnd();
        return read;
    }

    /**
     * Returns whether deciding again from the recorded inputs produces exactly the same bytes.
     *
     * @throws MalformedException if the record is malformed
     */
    public static boolean replays(Climber climber, Bytes record) {
        ClimbDecision recorded = read(record);
        return climber.decide(recorded.tick(), recorded.before()).toBytes().equals(record);
    }

    /** Explains the decision in one sentence, even if nothing was done. */
    public String sentence() {
        String name = key() + " = ";
        StringBuilder text = new StringBuilder(Explanation.time(tick.nowMillis()))
                .append(' ')
                .append(policy)
                .append(' ')
                .append(version);
        String trial = name + candidate().text() + " instead of " + from().text() + " on "
                + tick.trial().group();
        switch (step) {
            case TRY -> text.append(" tries ").append(trial);
            case WATCH -> text.append(" watches ").append(trial);
            case WON ->
                text.append(" tried ").append(trial).append(seconds()).append(" and applies it to all instances");
            case LOST -> text.append(" tried ").append(trial).append(seconds()).append(" and keeps the old value");
            case HURT -> text.append(" tried ").append(trial).append(seconds()).append(" and undoes it at once");
            case WITHDRAWN ->
                text.append(" tried ").append(trial).append(seconds()).append(" and stops without a result");
            case SHOWN -> text.append(" would try ").append(trial);
            case ASKED ->
                text.append(" asks to try ").append(trial).append(", and to apply it to all instances if it is better");
            default -> text.append(" leaves ").append(name).append(from().text());
        }
        return text.append(", as ").append(reason).append('.').toString();
    }

    private String seconds() {
        return " for " + Math.max(0, tick.nowMillis() - before.trialSinceMillis()) / 1_000 + " s";
    }
}
