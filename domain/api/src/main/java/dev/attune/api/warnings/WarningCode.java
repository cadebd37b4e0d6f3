package dev.attune.api.warnings;

import java.util.Locale;

/** The kinds of warnings. Pipelines accept a warning by its code, so never rename one. The manual's reference describes each. */
public enum WarningCode {
    // Rules
    MATCHES_NOTHING,

    // Instances
    NODE_UNREACHABLE,

    // Contents and their sources
    NOT_CHECKED,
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
