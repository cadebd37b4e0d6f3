package dev.attune.model.config;

import java.util.Locale;
import java.util.Objects;

/**
 * The effect that a changed config key has on one running instance.
 *
 * @param key the config key as the file names it, or the file name for a file without keys. Truncated to
 *     {@link #KEY_LENGTH_MAX} characters
 * @param detail the component, the overriding source or the cause of the failure; empty for none. It must not contain
 *     secret values. Truncated to {@link #DETAIL_LENGTH_MAX} characters
 */
public record KeyStatus(String key, Effect effect, String detail) {
    /** Starts the detail of a key whose value came in a rejected update. Clients send this text. */
    public static final String HELD_BACK = "rejected, so the earlier value stays in use: ";

    /** Starts the detail of a live key that has reached a program whose reads cannot be observed. It is shown as "delivered". */
    public static final String DELIVERED = "delivered: ";

    /** Starts the detail of a key that was accepted although one of its validations failed to run. */
    public static final String NOT_VALIDATED = "not checked: a validation could not run, see the instance's log";

    /** Starts the detail of a key that a profile's document overrides in the same file. The profile follows. */
    public static final String BY_PROFILE_DOCUMENT = "a profile's document sets it; change it with --profile ";

    /** Starts the detail of a key for which a validation was skipped, as in {@link #NOT_VALIDATED}. */
    public static final String NOT_CHECKED = "not checked: ";

    /** Starts the detail of a key whose value names environment variables that the instance lacks. */
    public static final String VARIABLE_UNSET = "a placeholder stays unresolved, because the instance lacks ";

    /** Starts the detail of a key whose value contradicts a condition that ahead-of-time processing has decided. */
    public static final String CONDITION_FIXED = "needs a new build, which decides the condition of ";

    /** Follows the field or bean that has a key's new value, in the detail of an unknown effect. The starter sends this text. */
    public static final String HAS_VALUE = " has the value, ";

    /** The maximum length of a key, in characters. */
    public static final int KEY_LENGTH_MAX = 256;

    /** The maximum length of a detail, in characters. */
    public static final int DETAIL_LENGTH_MAX = 500;

    /** The effect of a changed key. The ordinal is the wire number. */
    public enum Effect {
        /** The running application uses the new value. */
        LIVE(2),
        /** The application uses the old value until it is restarted. */
        RESTART_REQUIRED(4),
        /** Another source takes precedence, for example the command line. */
        OVERRIDDEN(3),
        /** Nothing in the application reads the key. */
        NOT_READ(0),
        /** Applying the value failed. This rolls back an atomic or staged rollout. */
        FAILED(5),
        /** The value is updated, but a restart may be needed: a component may have copied the old value. */
        UNKNOWN(1);

        private final int severity;

        Effect(int severity) {
            this.severity = severity;
        }

        /** Returns the severity of this effect. If a key has several statuses, the most severe status wins. */
        public int severity() {
            return severity;
        }

        /**
         * Returns whether the running application would ignore every new value of the key. This is false for
         * {@link #FAILED}, because another value may succeed.
         */
        public boolean isIneffective() {
            return this == RESTART_REQUIRED || this == OVERRIDDEN || this == NOT_READ;
        }

        /** Returns whether the key counts as a pending restart, because the old value is or may still be in use. */
        public boolean mayNeedRestart() {
            return this == RESTART_REQUIRED || this == UNKNOWN;
        }

        /** Returns the name in JSON and in metrics, for example {@code restart_required}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public KeyStatus {
        Objects.requireNonNull(effect, "effect");
        key = truncate(key, KEY_LENGTH_MAX);
        detail = truncate(FreeText.redact(detail), DETAIL_LENGTH_MAX);
    }

    /** Creates a status without a detail. */
    public KeyStatus(String key, Effect effect) {
        this(key, effect, "");
    }

    private static String truncate(String text, int lengthMax) {
        if (text.length() <= lengthMax) return text;
        return text.substring(0, Character.isHighSurrogate(text.charAt(lengthMax - 1)) ? lengthMax - 1 : lengthMax);
    }
}
