package dev.attune.autopilot.tuning.state;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A stored decision: the canonical record for replays, and a summary that is shown without one.
 *
 * @param number the sequence number within its policy, from 1
 * @param source the location of the policy's text
 * @param said the summary of the result
 * @param made the release or rollout that the decision created
 * @param term the term of the leader that made it
 * @param record the canonical bytes, in Base64
 * @param goalStates null, except in stored decisions that have the end of a goal's record here, in Base64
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
     * The policy release with which a decision was made.
     *
     * @param cluster the overlay of the policy's file and of the key's file
     * @param file the policy's file
     * @param release the release of that file
     * @param model null, except in stored decisions that used a gain from {@code tune profile}, and cannot be replayed
     */
    public record Source(
            String cluster,
            String file,
            long release,
            @Nullable Map<String, Number> model) {
        public Coordinate coordinate(PolicyId policy) {
            return new Coordinate(policy.environment(), policy.application(), cluster, file);
        }
    }

    /**
     * The summary of a decision's result.
     *
     * @param outcome the name of the outcome; stored decisions may have one that is no longer made
     * @param code the code of the safety check that refused; empty for none
     * @param from the current value
     * @param to the allowed value; the current one if nothing changes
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

    /** The release and the rollout that a decision created; 0 for none. */
    public record Effect(long release, long rollout) {
        public static final Effect NOTHING = new Effect(0, 0);
    }

    public DecisionEntry with(Effect effect) {
        return new DecisionEntry(number, atMillis, source, said, effect, term, record, goalStates);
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
