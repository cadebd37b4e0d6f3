package dev.attune.autopilot.tuning.state;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.tuning.control.Model;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * A decision as it is stored: the canonical record that replays, and what is shown of it without replaying.
 *
 * @param number 1, 2, 3 … of its policy
 * @param atMillis when
 * @param source where the policy's text lies
 * @param said how it ended
 * @param made what it changed
 * @param term of the leader that took it
 * @param record the canonical bytes, in Base64
 * @param goalStates the end of a goal's record, in Base64, or null; separate because version 26f2b12 refuses a longer record
 */
public record DecisionEntry(
        long number,
        long atMillis,
        Source source,
        Said said,
        Effect made,
        long term,
        String record,
        @Nullable String goalStates) {
    /**
     * What the decision was taken by.
     *
     * @param cluster of the policy's file, and of the key's
     * @param file of the policy
     * @param release of that file
     * @param model that was measured; null when the policy names its gain
     */
    public record Source(String cluster, String file, long release, @Nullable Measured model) {
        public Coordinate coordinate(PolicyId policy) {
            return new Coordinate(policy.environment(), policy.application(), cluster, file);
        }
    }

    /** A {@link Model} as it is stored. */
    public record Measured(double gain, double error, double noise, int delayTicks) {
        public static Measured of(Model model) {
            return new Measured(model.gain(), model.error(), model.noise(), model.delayTicks());
        }

        Model toModel() {
            return new Model(gain, error, noise, delayTicks);
        }
    }

    /**
     * How it ended.
     *
     * @param outcome the word
     * @param code of the guard that refused; empty for none
     * @param from the value in force
     * @param to the value that was allowed; the same when nothing changes
     * @param health null in decisions of version 26f2b12
     */
    public record Said(
            String key,
            String outcome,
            String code,
            String from,
            String to,
            String sentence,
            @Nullable PolicyHealth health) {}

    /** What it changed something by; each 0 for none. */
    public record Effect(long release, long rollout) {
        public static final Effect NOTHING = new Effect(0, 0);
    }

    public DecisionEntry with(Effect effect) {
        return new DecisionEntry(number, atMillis, source, said, effect, term, record, goalStates);
    }

    public DecisionEntry withGoalStates(Bytes states) {
        if (states.isEmpty()) return this;
        return new DecisionEntry(
                number,
                atMillis,
                source,
                said,
                made,
                term,
                record,
                Base64.getEncoder().encodeToString(states.toArray()));
    }

    public Bytes recordBytes() {
        Bytes body = Bytes.wrap(Base64.getDecoder().decode(record));
        return goalStates == null
                ? body
                : body.concat(Bytes.wrap(Base64.getDecoder().decode(goalStates)));
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static DecisionEntry decode(Bytes stored) {
        return Records.read(stored, DecisionEntry.class);
    }
}
