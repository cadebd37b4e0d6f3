package dev.attune.model.rollout;

import dev.attune.model.config.ChangeForecast;
import dev.attune.model.config.FreeText;
import dev.attune.model.config.KeyStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An instance's response to a {@link Directive}. Sending it is idempotent.
 *
 * @param rollout the directive's rollout number
 * @param step the directive's step number
 * @param detail the cause of a refusal or an abstention; for {@link Kind#APPLIED} see {@link #describeInactive}; otherwise empty
 * @param abstains whether the instance neither consents nor objects
 * @param baseline for {@link Kind#RESTART_NEEDED}, the health before the restart; otherwise empty
 * @param unchecked what could not be checked after a restart; otherwise empty
 * @param forecast null unless the instance has made one for a dry run
 */
public record Answer(
        Kind kind,
        long rollout,
        long step,
        String detail,
        boolean abstains,
        String baseline,
        String unchecked,
        @Nullable ChangeForecast forecast) {

    /** The maximum length of a reason, in characters. A longer reason is truncated. */
    public static final int REASON_MAX = 1000;

    /** The baseline of a supervisor, which restarts or reloads its program and stays connected. */
    public static final String SUPERVISED = "supervised";

    /** The cause with which a process abstains if it started with a release, or if the release does not affect it. */
    public static final String NOT_SWITCHED = "it did not switch to this release while it ran";

    /** The reason of a failure that a new process reports in place of one that had the release. The SDK sends the same text. */
    public static final String RESTARTED_UNASKED = "it restarted unexpectedly with the new release";

    /** The start of the cause with which an instance abstains if it rejected its configuration before the release. */
    public static final String ALREADY_REJECTS = "it already rejects the current release: ";

    /** The cause with which a process abstains until its start has ended. */
    public static final String STARTING = "it is still starting";

    private static final int NAMED_KEYS_MAX = 3;

    /** The outcome of the directive. The ordinal is the wire number. */
    public enum Kind {
        /** The value was parsed and bound, and passed every client validator. */
        ACCEPTED,
        /** The application rejected the value. The previous value stays active. */
        REJECTED,
        /** The value was written and fsynced, so it survives a restart (R3). */
        PREPARED,
        /** The value is active. */
        APPLIED,
        /** The directive failed for a reason unrelated to the value. */
        FAILED,
        /** The previous value is active, and the prepared value was discarded. */
        REVERTED,
        /** The value takes effect with a restart, and the instance waits for its turn. */
        RESTART_NEEDED
    }

    public Answer {
        Directive.requirePositive("rollout", rollout);
        Directive.requirePositive("step", step);
        detail = clean(detail);
        baseline = clean(baseline);
        unchecked = clean(unchecked);
        if (abstains && (kind == Kind.REJECTED || kind == Kind.FAILED))
            throw new IllegalArgumentException("kind: " + kind + " (expected: no refusal in an abstention)");
    }

    /** Creates a response from its {@link #reason}. */
    public Answer(Kind kind, long rollout, long step, String reason, @Nullable ChangeForecast forecast) {
        this(kind, rollout, step, ClientSentences.Reason.parse(kind, reason), forecast);
    }

    private Answer(
            Kind kind, long rollout, long step, ClientSentences.Reason parts, @Nullable ChangeForecast forecast) {
        this(kind, rollout, step, parts.detail(), parts.abstains(), parts.baseline(), parts.unchecked(), forecast);
    }

    /** Creates a response without a forecast. */
    public Answer(Kind kind, long rollout, long step, String reason) {
        this(kind, rollout, step, reason, null);
    }

    private static String clean(String text) {
        return text.isEmpty() ? text : truncate(FreeText.redact(text));
    }

    private static String truncate(String text) {
        return text.length() > REASON_MAX ? text.substring(0, REASON_MAX) : text;
    }

    /** Returns the fields as one sentence, as rollouts store them and as HTTP participants send them. */
    public String reason() {
        return truncate(new ClientSentences.Reason(detail, abstains, baseline, unchecked).format());
    }

    /** Returns this response to a dry run with a forecast. */
    public Answer withForecast(ChangeForecast next) {
        return new Answer(kind, rollout, step, detail, abstains, baseline, unchecked, next);
    }

    /** Returns a response of this kind to {@code directive}. */
    public static Answer to(Directive directive, Kind kind, String reason) {
        return new Answer(kind, directive.rollout(), directive.step(), reason, false, "", "", null);
    }

    /**
     * Returns the response of an instance that cannot evaluate a release, for example because it is still starting. An abstention is
     * neither consent nor a veto. It has the kind that lets a rollout continue.
     *
     * @param cause a phrase such as "it is still starting"
     */
    public static Answer abstain(Directive directive, String cause) {
        Kind kind = switch (directive.kind()) {
            case PREPARE, DRY_RUN -> Kind.ACCEPTED;
            case STAGE -> Kind.PREPARED;
            case COMMIT, RESTART, CONFIRM -> Kind.APPLIED;
            case ABORT, REVERT -> Kind.REVERTED;
        };
        return new Answer(kind, directive.rollout(), directive.step(), cause, true, "", "", null);
    }

    /** Returns the cause that was given to {@link #abstain}; empty for any other response. */
    public Optional<String> findAbstention() {
        return abstains ? Optional.of(detail) : Optional.empty();
    }

    /**
     * Returns the response of an instance that needs a restart. The rollout stores its health, and passes it to the next process as
     * {@link Directive#baseline}, because that process may have a new file system.
     */
    public static Answer needRestart(Directive directive, String health) {
        return new Answer(Kind.RESTART_NEEDED, directive.rollout(), directive.step(), "", false, health, "", null);
    }

    /** Returns this response with a note on what could not be checked after a restart. An empty note changes nothing. */
    public Answer withUnchecked(String note) {
        return note.isEmpty() ? this : new Answer(kind, rollout, step, detail, abstains, baseline, note, forecast);
    }

    /**
     * Lists the keys that need a restart or are overridden, as the reason of an {@link Kind#APPLIED} response. The
     * result is empty if there is no such key. A rollout stage with metric checks cannot pass while one of its
     * instances reports such keys.
     */
    public static String describeInactive(Collection<KeyStatus> statuses) {
        List<String> parts = new ArrayList<>();
        for (KeyStatus each : statuses) {
            if (each.effect() == KeyStatus.Effect.RESTART_REQUIRED) parts.add(each.key() + " needs a restart");
            // The value may be meant for the instances of other profiles, so it does not pause their rollout.
            if (each.effect() == KeyStatus.Effect.OVERRIDDEN
                    && ClientSentences.readTopic(each.detail()) != ClientSentences.Topic.BY_PROFILE_DOCUMENT)
                parts.add(each.key() + " is overridden");
        }
        if (parts.size() <= NAMED_KEYS_MAX) return String.join(", ", parts);
        return String.join(", ", parts.subList(0, NAMED_KEYS_MAX)) + " and " + (parts.size() - NAMED_KEYS_MAX)
                + " more";
    }
}
