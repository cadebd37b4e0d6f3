package dev.attune.services.notify.event;

import dev.attune.api.health.Finding;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import java.util.List;

/** Describes a paused rollout, for its event and for the list of problems. */
public final class WaitingRollout {
    private WaitingRollout() {}

    /** Returns whether a rollout waits for a person who has not paused it. */
    static boolean isUnattended(RolloutRecord rollout) {
        return rollout.paused() && !rollout.phase().isEnd() && rollout.cause() != StepCause.PAUSED_BY_COMMAND;
    }

    public static OpenProblem describe(RolloutRecord rollout, Finding.Severity severity) {
        String address = rollout.environment() + "/" + rollout.number();
        List<String> applications = rollout.plan().files().stream()
                .map(each -> each.file().application())
                .distinct()
                .toList();

        return new OpenProblem(
                new ProblemScope(rollout.environment(), applications, false),
                new Finding(
                        severity,
                        "rollout-paused",
                        address,
                        "Rollout " + address + " waits for a person: " + StoredReasons.withoutQuote(rollout.reason()),
                        "Continue or stop it. For details: attune rollout show " + rollout.environment() + " "
                                + rollout.number()));
    }
}
