package dev.attune.api.warnings;

import java.util.Locale;

/** The kinds of warnings. Pipelines accept a warning by its code, so never rename one. The manual's reference describes each. */
public enum WarningCode {
    // Evident accidents, which are refused unless they are accepted
    BREAKS_FILES,
    EMPTY_CONTENT,
    FLAG_IN_USE,
    HIDES_KEYS,
    NAME_REUSED,
    UNKNOWN_ENVIRONMENT,

    // A note, which is left out if this code is accepted
    SIMILAR_NAME,

    // Rollbacks
    RESTART_NEEDED,
    PLACEHOLDER_UNDEFINED,

    // Rules
    MATCHES_NOTHING,
    UNPROTECTED,

    // Users and tokens
    ACCESS_REMAINS,

    // Instances
    INSTANCES_REFUSED,
    NODE_UNREACHABLE,

    // Contents and their sources
    AUTHORS_INCOMPLETE,
    CIPHER_NOT_DECRYPTED,
    COMMIT_OLDER,
    COMMIT_ORDER_UNKNOWN,
    CONDITION_FIXED,
    EMERGENCY_UNDONE,
    GIT_UNREADABLE,
    KEY_DEPRECATED,
    KEY_NOT_CHECKED,
    KEY_NOT_READ,
    KEY_ORDER,
    KEY_REMOVED,
    NO_VOTE,
    NOT_CHECKED,
    OVERRIDDEN,
    PINNED_VALUE,
    REFERENCE_STALE,
    SCHEDULED_CHANGE,
    SECRET_COPIED,
    SECRET_EMPTY,
    SECRET_IN_PLAINTEXT,
    SETTINGS_WITHOUT_FILE,
    STOPPED_VALUE,
    TRUNCATED,
    TUNED_VALUE,
    TYPO,
    VARIABLE_UNSET,
    OTHER;

    /** Returns the code as users see it, such as {@code not-checked}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns a warning of this kind. */
    public CodedWarning with(String message) {
        return new CodedWarning(word(), message);
    }
}
