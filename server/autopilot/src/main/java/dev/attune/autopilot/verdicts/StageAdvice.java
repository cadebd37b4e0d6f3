package dev.attune.autopilot.verdicts;

import dev.attune.api.rollouts.IntentAdvice;
import dev.attune.config.record.Excerpts;
import dev.attune.health.canary.CanaryEffect;
import dev.attune.health.work.Period;
import dev.attune.health.work.TrafficLog;
import dev.attune.rollout.record.RolloutRecord;
import java.util.Set;

/** Tells the writer of a stopped write how to confirm or repeat it. */
final class StageAdvice {
    private static final int REASON_LENGTH_MAX = RolloutRecord.REASON_MAX / 2;

    private StageAdvice() {}

    /** Returns the reason of a failed stage, with the command that repeats the write. That has {@code --intended} if it would excuse the harm. */
    static String addTo(String reason, RolloutRecord record, TrafficLog log, Set<String> canaries, long changedStep) {
        Period period = Period.sum(log.readSince(changedStep + 1));
        double stepSeconds = log.readReference(log.step()).stepSeconds();
        return IntentAdvice.append(
                Excerpts.truncate(reason, REASON_LENGTH_MAX),
                CanaryEffect.mayBeIntended(period, canaries, stepSeconds)
                        ? IntentAdvice.repeatRollout(record.environment(), record.number())
                        : IntentAdvice.retestRollout(record.environment(), record.number()));
    }

    /** Returns the reason of a write that could not be tested, with the command that tests it again. */
    static String addRepetition(String reason, RolloutRecord record) {
        return IntentAdvice.append(
                Excerpts.truncate(reason, REASON_LENGTH_MAX / 2) + ". That may have another cause",
                IntentAdvice.retestRollout(record.environment(), record.number()));
    }
}
