package dev.attune.rollout.agent;

import dev.attune.model.rollout.ClientSentences;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.PhaseDirectives;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.TargetCause;
import dev.attune.rollout.rules.FleetRules;
import java.util.Optional;

/** Decides what a node sends to subscriptions that understand restarts, and what their failed starts mean for a rollout. */
final class RestartDirectives {
    private RestartDirectives() {}

    /** Returns the scope for the directives to one target. */
    static RestartScope findScope(RolloutRecord record, InstanceProgress progress) {
        RolloutPlan plan = record.plan();
        if (!plan.restarts().isRequested())
            return plan.strategy() instanceof Strategy.Immediate
                    ? RestartScope.NONE
                    : plan.restarts().scope();
        // A rollback restarts only instances that have started with the release, or have joined since it began.
        if (record.phase().isUndo()
                && !progress.restarted()
                && progress.starts() == 0
                && progress.placement().isOriginal()) return RestartScope.SUPERVISED;
        // For a client, CHANGED means the keys of its latest update, which may be a later write by its turn.
        return plan.restarts().scope() == RestartScope.CHANGED && progress.state() == InstanceState.RESTARTING
                ? RestartScope.PENDING
                : plan.restarts().scope();
    }

    /** Returns what to send to a target that the coordinator does not wait for. A new process may have taken its place. */
    static Optional<Directive.Kind> findRecheck(Rollout rollout, InstanceRef instance, InstanceProgress progress) {
        RolloutRecord record = rollout.record();
        if (progress.state() == InstanceState.RESTART_PENDING) return PhaseDirectives.of(record.phase());
        if (isStartAwaited(record, instance, progress)) return Optional.of(Directive.Kind.CONFIRM);
        boolean watched = progress.state() == InstanceState.APPLIED
                && !progress.abstains()
                && PhaseDirectives.mustStayUp(record, instance, progress);
        return watched && !isRestartedAsAnotherTarget(rollout, instance)
                ? Optional.of(Directive.Kind.CONFIRM)
                : Optional.empty();
    }

    /** Returns whether the node must report the end of a start. A client responds to {@code CONFIRM} only then, and changes nothing for it. */
    static boolean isStartAwaited(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        return record.phase() == Phase.STAGE
                && progress.cause() == TargetCause.START_AWAITED
                && !PhaseDirectives.inCohort(record, instance, progress);
    }

    /** One process is several targets if it subscribes to several applications. */
    private static boolean isRestartedAsAnotherTarget(Rollout rollout, InstanceRef instance) {
        return rollout.record().plan().restarts().isRequested()
                && rollout.targets().entrySet().stream()
                        .anyMatch(each -> each.getValue().progress().restarted()
                                && each.getKey().id().equals(instance.id())
                                && !each.getKey().equals(instance));
    }

    /** Returns whether a process has responded to its turn without stopping. */
    static boolean skipsRestart(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        return progress.state() == InstanceState.RESTARTING
                && countsStart(record, instance, progress)
                && progress.starts() == 0
                && !ClientSentences.isSupervised(progress.reason());
    }

    /**
     * Returns whether only the process that a rollout has found may confirm it. Its successor could otherwise hide that the release has killed it.
     * A checked write has {@link FleetRules#needsSwitch} instead.
     */
    static boolean needsSurvivor(Rollout rollout, InstanceRef instance, InstanceProgress progress) {
        RolloutPlan plan = rollout.record().plan();
        return (plan.strategy() instanceof Strategy.Atomic || plan.strategy() instanceof Strategy.Progressive)
                && !plan.restarts().isRequested()
                && !progress.restarted()
                && !progress.abstains()
                && progress.placement().isOriginal()
                && rollout.targets().entrySet().stream()
                        .noneMatch(each -> each.getKey().application().equals(instance.application())
                                && each.getValue().progress().state() == InstanceState.APPLIED
                                && !each.getValue().progress().isNewcomer());
    }

    /** Returns whether a failed start of a target is a failure of what the rollout has given it. */
    static boolean countsFailedStart(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        if (record.phase().isUndo())
            return progress.state() == InstanceState.RESTARTING && progress.step() == record.step();
        return PhaseDirectives.mustStayUp(record, instance, progress)
                || (record.phase() == Phase.DO_COMMIT && !progress.state().isRefusal());
    }

    /** Returns whether a process that starts now gets the release, and the rollout still waits for the instance to run it. */
    static boolean countsStart(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        return record.plan().restarts().isRequested()
                && PhaseDirectives.hasRelease(record, instance, progress)
                && progress.state() != InstanceState.APPLIED
                && !progress.state().isRefusal();
    }

    /** Returns the progress of a target with this number of starts. A canary that has started on its own is checked like one that was told to. */
    static InstanceProgress afterStart(Rollout rollout, InstanceProgress progress, int starts) {
        RolloutRecord record = rollout.record();
        InstanceProgress counted = progress.withStarts(starts, record.step());
        if ((record.phase() != Phase.STAGE && !FleetRules.lacksCanary(rollout)) || progress.restarted()) return counted;
        String baseline = progress.state() == InstanceState.RESTART_PENDING ? progress.reason() : "";
        return counted.advance(InstanceState.RESTARTING, baseline, record.step(), progress.timeMillis());
    }

    /** Returns whether the present process is older than the release. A supervisor starts its program without a new subscription. */
    static boolean startedWithoutRelease(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        return countsStart(record, instance, progress) && progress.starts() == 0 && !progress.restarted();
    }
}
