package dev.attune.model.rollout;

import dev.attune.model.config.ChangeForecast;
import dev.attune.model.config.KeyStatus;
import java.util.Optional;

/**
 * The only reader of the sentences that clients send: the reason of an {@link Answer}, and the detail of a {@link KeyStatus}. Their binary
 * forms cannot gain a field, and rollouts store the reason as it is. Wire-stable.
 */
public final class ClientSentences {
    private static final String ABSTAINS = "abstains: ";
    private static final String BASELINE = "before the restart: ";
    private static final String UNCHECKED = "not checked: ";

    private ClientSentences() {}

    /** What the start of a key's detail says. */
    public enum Topic {
        HELD_BACK(KeyStatus.HELD_BACK),
        DELIVERED(KeyStatus.DELIVERED),
        BY_PROFILE_DOCUMENT(KeyStatus.BY_PROFILE_DOCUMENT),
        NOT_CHECKED(KeyStatus.NOT_CHECKED),
        VARIABLE_UNSET(KeyStatus.VARIABLE_UNSET),
        CONDITION_FIXED(KeyStatus.CONDITION_FIXED),
        REMOVED_BUT_READ(ChangeForecast.REMOVED_BUT_READ),
        OTHER("");

        private final String start;

        Topic(String start) {
            this.start = start;
        }
    }

    public static Topic readTopic(String detail) {
        for (Topic each : Topic.values()) if (detail.startsWith(each.start)) return each;
        return Topic.OTHER;
    }

    /** Returns whether the application is known to read a key. The starter names the field or bean that has an uncertain value. */
    public static boolean isKnownToBeRead(KeyStatus status) {
        return switch (status.effect()) {
            case LIVE, RESTART_REQUIRED -> true;
            case UNKNOWN -> status.detail().contains(KeyStatus.HAS_VALUE);
            default -> false;
        };
    }

    /** The fields of an {@link Answer} that its reason contains. */
    record Reason(String detail, boolean abstains, String baseline, String unchecked) {
        static Reason parse(Answer.Kind kind, String text) {
            if (kind == Answer.Kind.REJECTED || kind == Answer.Kind.FAILED) return new Reason(text, false, "", "");
            return findAbstention(text)
                    .map(cause -> new Reason(cause, true, "", ""))
                    .or(() -> findBaseline(text).map(health -> new Reason("", false, health, "")))
                    .orElseGet(() -> new Reason(
                            withoutUnchecked(text),
                            false,
                            "",
                            findUnchecked(text).orElse("")));
        }

        String format() {
            if (!baseline.isEmpty()) return BASELINE + baseline;
            String start = abstains ? ABSTAINS + detail : detail;
            return unchecked.isEmpty() ? start : (start + " " + UNCHECKED + unchecked).strip();
        }
    }

    /** Returns the cause of an abstention, given the reason of a response that is no refusal. */
    public static Optional<String> findAbstention(String reason) {
        return reason.startsWith(ABSTAINS) ? Optional.of(reason.substring(ABSTAINS.length())) : Optional.empty();
    }

    /** Returns the health that was given to {@link Answer#needRestart}. */
    public static Optional<String> findBaseline(String reason) {
        return reason.startsWith(BASELINE) ? Optional.of(reason.substring(BASELINE.length())) : Optional.empty();
    }

    /** Returns whether a supervisor has asked for the restart. */
    public static boolean isSupervised(String reason) {
        return reason.equals(BASELINE + Answer.SUPERVISED);
    }

    /** Returns whether a new process has reported this failure in place of one that had the release. */
    public static boolean isUnaskedRestart(String reason) {
        return reason.equals(Answer.RESTARTED_UNASKED);
    }

    /** Returns the note that was given to {@link Answer#withUnchecked}. */
    public static Optional<String> findUnchecked(String reason) {
        int start = reason.indexOf(UNCHECKED);
        return start < 0 ? Optional.empty() : Optional.of(reason.substring(start + UNCHECKED.length()));
    }

    public static String withoutUnchecked(String reason) {
        int start = reason.indexOf(UNCHECKED);
        return start < 0 ? reason : reason.substring(0, start).strip();
    }
}
