package dev.attune.model.flags;

import java.util.Locale;

/** Where an application has found a flag. The names are reported and stored. */
public enum FlagOrigin {
    /** In its own {@code flags.json}. */
    OWN,
    /** In the shared {@code flags.json} of its environment. */
    SHARED,
    /** Nowhere. */
    MISSING;

    /** Returns the name in lower case. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
