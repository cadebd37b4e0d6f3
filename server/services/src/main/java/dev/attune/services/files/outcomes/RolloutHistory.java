package dev.attune.services.files.outcomes;

import dev.attune.rollout.record.RolloutRecord;
import java.util.List;

/**
 * The rollouts of an environment, newest first.
 *
 * @param truncated whether older rollouts are stored, but were omitted to limit memory use
 */
public record RolloutHistory(List<RolloutRecord> records, boolean truncated) {}
