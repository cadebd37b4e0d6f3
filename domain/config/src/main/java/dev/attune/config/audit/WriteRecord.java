package dev.attune.config.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ReleaseKind;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a write when it is stored; its {@link WriteResult} has the rest. It is part of one audit record of the write's transaction. It has no values, so purging a release removes
 * those from the history too.
 *
 * @param timeMillis the time of its releases, in epoch milliseconds
 * @param change the id of its change request; empty for none
 * @param rollout the rollout that it starts; 0 for none
 * @param awaited whether instances decide its outcome, which a {@link WriteResult} then records
 * @param files null if they are too many or too large. The targets of the audit records name them too
 * @param checks the name of the checks that it had to get. Null for a restart, and if an earlier version has stored it
 */
public record WriteRecord(
        String environment,
        long timeMillis,
        String message,
        String change,
        long rollout,
        boolean awaited,
        @Nullable List<Edit> files,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String checks) {
    public static final int FILES_MAX = 100;

    /** The author of the automatic undo. No user or token can have a name with a colon. */
    public static final String UNDO_AUTHOR = "attune:bake-time";

    public WriteRecord withoutFiles() {
        return new WriteRecord(environment, timeMillis, message, change, rollout, awaited, null, checks);
    }

    /** The kind of an edit. The names are stored. */
    public enum Action {
        RELEASE,
        ROLLBACK,
        TUNING,
        DELETE,
        CANARY_SET,
        CANARY_CHANGE,
        CANARY_DROP,
        CANARY_RELEASE,
        RESTART;

        /** Returns the name in the API. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Returns the action that makes a release of this kind. */
        public static Action of(ReleaseKind kind) {
            if (kind == ReleaseKind.TUNING) return TUNING;
            return kind == ReleaseKind.ROLLBACK ? ROLLBACK : RELEASE;
        }
    }

    /**
     * The edit of one file.
     *
     * @param before the release that the affected instances had; 0 for none
     * @param after the release that they get; 0 for none
     * @param rule the name of the canary rule; null for an edit of the file itself
     * @param keys the changed keys of a refused write, which has no release to compare; otherwise null
     * @param step null unless the write set, changed or dropped a canary rule; also if that is too large, or an earlier release recorded it
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Edit(
            Coordinate file,
            Action action,
            long before,
            long after,
            @Nullable String rule,
            @Nullable List<String> keys,
            @Nullable RuleStep step) {
        public Edit(
                Coordinate file,
                Action action,
                long before,
                long after,
                @Nullable String rule,
                @Nullable List<String> keys) {
            this(file, action, before, after, rule, keys, null);
        }

        public Edit(Coordinate file, Action action, long before, long after) {
            this(file, action, before, after, null, null);
        }

        /** Returns whether the edit sets, changes or drops a canary rule, and so leaves the current release alone. */
        public boolean changesOnlyRule() {
            return rule != null && action != Action.CANARY_RELEASE;
        }
    }
}
