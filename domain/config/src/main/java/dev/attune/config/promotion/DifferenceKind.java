package dev.attune.config.promotion;

import java.util.Locale;

/** How a key or a file compares between the source and the target of a promotion. */
public enum DifferenceKind {
    EQUAL,
    DIFFERENT,
    SOURCE_ONLY,
    TARGET_ONLY,
    /** One side is a secret that the caller may not read. */
    NOT_COMPARED;

    /** Returns the name in the API. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
