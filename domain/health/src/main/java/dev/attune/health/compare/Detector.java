package dev.attune.health.compare;

import dev.attune.health.work.Symptom;
import java.util.Optional;

/** Measures one symptom against the limits of one line of the {@link Thresholds}. The {@link Comparison} chooses the steps. A pure function. */
public interface Detector {
    /** With fewer events, one step does not show that harm has begun. */
    int PLAIN_EVENTS_MIN = 3;

    Symptom symptom();

    /** Returns whether a search is worthwhile, given all steps. */
    boolean applies(Figures all, String operation);

    /** Returns the work that counts toward the minimum of a line. */
    double countWork(Figures figures, String operation);

    /** Returns whether a part of a window is beyond the limit. */
    boolean shows(Figures part, String operation);

    /** Returns whether one step alone shows the harm. */
    default boolean isPlain(Figures step, String operation) {
        return countWork(step, operation) >= PLAIN_EVENTS_MIN && shows(step, operation);
    }

    /** Returns the harm in a whole window that {@linkplain #shows shows} it; empty if something else explains it. */
    Optional<Measure> measure(Figures window, String operation);

    /**
     * Harm in one window.
     *
     * @param score the evidence in standard deviations, for a statistical {@link Proof}
     * @param isRare whether the end of the window may lack it by chance
     */
    record Measure(Harm harm, double score, boolean isRare) {
        public static Optional<Measure> of(Harm harm, double score) {
            return Optional.of(new Measure(harm, score, false));
        }
    }
}
