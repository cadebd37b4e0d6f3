package dev.attune.config.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.attune.config.record.Digits;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a write that was open after its commit. Audit records never change, so this is stored next to them, under the revision of that
 * commit, and is removed with them. Its size does not depend on the number of instances.
 *
 * @param timeMillis when the outcome was decided, in epoch milliseconds
 * @param rollout the rollout that decides it; 0 for none. If it has taken the write over, an earlier version puts the final result under the revision that stored this one
 * @param reason why it failed, or a warning; empty for none
 * @param delivery how many instances applied it, on which a key is not in effect, and which did not respond; empty if unknown
 * @param applications the applications whose instances it affected, also through imports
 * @param truncated whether it affected more applications; null if the list is short, or an earlier version has stored it
 * @param tests oldest first
 * @param stop null unless the write was stopped. Earlier versions store neither this nor the tests
 */
public record WriteResult(
        Outcome outcome,
        long timeMillis,
        long rollout,
        String reason,
        String delivery,
        List<String> applications,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean truncated,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<TestRecord> tests,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable StopRecord stop) {
    private static final String FOLDER = "audit/result/";
    private static final int APPLICATIONS_MAX = 1_000;
    // Earlier versions cut the list at this size, and do not record that.
    private static final int UNMARKED_APPLICATIONS_MAX = 50;

    /** Creates a result from all affected applications, of which it stores a limited number. */
    public WriteResult(
            Outcome outcome, long timeMillis, long rollout, String reason, String delivery, List<String> all) {
        this(
                outcome,
                timeMillis,
                rollout,
                reason,
                delivery,
                all.subList(0, Math.min(all.size(), APPLICATIONS_MAX)),
                all.size() < UNMARKED_APPLICATIONS_MAX ? null : all.size() > APPLICATIONS_MAX,
                List.of(),
                null);
    }

    public WriteResult with(List<TestRecord> all, @Nullable StopRecord end) {
        return new WriteResult(outcome, timeMillis, rollout, reason, delivery, applications, truncated, all, end);
    }

    /** Returns whether the write was refused, stopped or rolled back. */
    public boolean hasFailed() {
        return outcome == Outcome.REFUSED || outcome == Outcome.ROLLED_BACK;
    }

    public boolean mayLackApplications() {
        return truncated == null ? applications.size() == UNMARKED_APPLICATIONS_MAX : truncated;
    }

    /** The outcomes of a write. The names are stored. */
    public enum Outcome {
        IN_PROGRESS,
        RELEASED,
        /** No instance used it. */
        REFUSED,
        ROLLED_BACK;

        /** Returns the name in the API. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns a result of which only the outcome and its reason are known. */
    public static WriteResult of(Outcome outcome, String reason) {
        return new WriteResult(outcome, 0, 0, reason, "", List.of());
    }

    public static Bytes key(long revision) {
        return SystemKeys.of(FOLDER + Digits.padded(revision, 19));
    }

    /** Returns the key range of the results of all writes before a revision. */
    public static KeyRange before(long revision) {
        return new KeyRange(key(0), key(revision));
    }

    /** Returns the operation that stores this result for the write of a revision. */
    public Operation store(long revision) {
        return Operation.Put.of(key(revision), Records.write(this));
    }

    public static WriteResult decode(Bytes stored) {
        return Records.read(stored, WriteResult.class);
    }
}
