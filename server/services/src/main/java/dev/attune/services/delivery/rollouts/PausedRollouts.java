package dev.attune.services.delivery.rollouts;

import dev.attune.api.health.Finding;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.services.base.problems.FirstSeen;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.notify.event.WaitingRollout;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Finds the rollouts that wait for a person. Not thread-safe. */
public final class PausedRollouts implements ProblemSource {
    /** Until then, whoever paused a rollout is assumed to be watching it. */
    private static final long FORGOTTEN_MILLIS = Duration.ofHours(1).toMillis();

    private final Supplier<List<RolloutRecord>> unfinished;
    private final FirstSeen<String> paused = new FirstSeen<>();

    public PausedRollouts(Supplier<List<RolloutRecord>> unfinished) {
        this.unfinished = unfinished;
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        List<OpenProblem> found = unfinished.get().stream()
                .filter(RolloutRecord::paused)
                .map(each -> describe(each, nowMillis))
                .toList();
        paused.endRound();
        return found;
    }

    private OpenProblem describe(RolloutRecord rollout, long nowMillis) {
        String address = rollout.environment() + "/" + rollout.number();
        boolean byPerson = rollout.cause() == StepCause.PAUSED_BY_COMMAND;
        boolean watched = byPerson && nowMillis - paused.note(address, nowMillis) < FORGOTTEN_MILLIS;
        return WaitingRollout.describe(rollout, watched ? Finding.Severity.ADVICE : Finding.Severity.PROBLEM);
    }
}
