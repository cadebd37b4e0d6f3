package dev.attune.autopilot.tuning.state;

import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How a rollout ended.
 *
 * @param committed whether all instances got the new release
 * @param gaveWay whether it was rolled back only to make room for a write
 * @param words a description for use in a sentence
 */
public record RolloutEnd(boolean committed, boolean gaveWay, String words) {
    /**
     * Returns the result of a rollout; empty while it is running.
     *
     * @param record null if the rollout no longer exists, which counts as not committed
     */
    public static Optional<RolloutEnd> of(@Nullable RolloutRecord record) {
        if (record == null) return Optional.of(new RolloutEnd(false, false, "nothing is known of it any more"));
        if (!record.phase().isEnd()) return Optional.empty();
        String phase = record.phase().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return Optional.of(new RolloutEnd(
                record.phase() == Phase.COMMITTED,
                record.cause() == StepCause.GAVE_WAY,
                record.reason().isEmpty() ? phase : phase + ", " + record.reason()));
    }
}
