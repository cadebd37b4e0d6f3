package dev.attune.health.bake;

import dev.attune.health.compare.Harm;
import dev.attune.health.work.Symptom;

/** What a write is not undone for. The protection stops mistakes, not decisions. */
public enum WriteExcuse {
    NONE,
    /** It only switches flags off. A disabled feature responds promptly with 503 or 4xx, which is only reported. */
    SWITCH_OFF,
    /** Its author says that the effect is intended. 503, 4xx, redirects, slowness and unreadiness are not even reported. */
    INTENDED;

    public boolean isIntended() {
        return this == INTENDED;
    }

    /** Returns whether harm is of a kind that it covers, at least in part. */
    boolean mayCover(Harm harm) {
        return covers(harm.symptom()) || harm.symptom() == Symptom.FAILS;
    }

    /** Returns whether it covers a whole symptom. Of {@link Symptom#FAILS}, it can cover only the 503 responses. */
    boolean covers(Symptom symptom) {
        return switch (symptom) {
            case REJECTS -> this == SWITCH_OFF || isIntended();
            case REDIRECTS, SLOWS, UNREADY -> isIntended();
            case DIES, FAILS, ABANDONED, SILENT, NEW_ERROR, MULTIPLIES, GUARD -> false;
        };
    }
}
