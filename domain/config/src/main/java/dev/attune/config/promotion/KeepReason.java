package dev.attune.config.promotion;

import java.util.Locale;

/** Why a difference is no change of the source, so that a promotion copies it only on request. */
public enum KeepReason {
    ALWAYS_DIFFERED,
    CHANGED_IN_TARGET,
    CHANGED_IN_BOTH,
    /** The source's value is a name or an address with the name of its environment, and the target's is not. */
    NAMES_SOURCE,
    /** The releases that would tell are deleted, or too far back. */
    HISTORY_INCOMPLETE,
    /** The file is for the source's own profile, and the target has none for its profile. */
    OWN_PROFILE;

    /** Returns the name in the API. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
