package dev.attune.rollout.coordinate;

import dev.attune.model.rollout.RestartScope;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetPlacement;
import dev.attune.rollout.rules.FleetRules;
import dev.attune.rollout.rules.RolloutReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Ends a rollout after the switch. It commits only when the release runs, so an application that has lost its targets needs new ones. */
final class Confirmation {
    private Confirmation() {}

    /** Asks the instances that have connected since for a missing confirmation, and rolls back if none comes in time. */
    static Optional<Transition> require(Rollout rollout, CoordinatorInput input) {
        Set<String> lost = FleetRules.listLostApplications(rollout);
        if (lost.isEmpty())
            return awaitsSuccessor(rollout, input) ? enrol(rollout, any -> true, input) : Optional.empty();
        if (FleetRules.needsStart(rollout)) {
            if (input.elapsedMillis() < rollout.record().plan().restarts().timeoutMillis())
                return enrol(rollout, lost::contains, input);
        } else {
            Optional<Transition> added = Coordinator.addTargets(rollout, input);
            if (added.isPresent() || input.elapsedMillis() < FleetRules.RECONNECTION_MILLIS) return added;
        }
        String why = "no instance of " + String.join(", ", lost)
                + " confirmed the release; those that accepted it crashed, hung or disconnected";
        boolean crashed = lost.stream().anyMatch(application -> hasVanished(rollout, application, input));
        return Optional.of(
                Moves.back(rollout, crashed ? StopCause.FAILURE : StopCause.INCONCLUSIVE, why, input.nowMillis()));
    }

    /** A rollout with restarts is to prove that a process can start. If all its targets have left, it gives their successors time to do so. */
    private static boolean awaitsSuccessor(Rollout rollout, CoordinatorInput input) {
        RestartPlan restarts = rollout.record().plan().restarts();
        return restarts.isRequested()
                && input.elapsedMillis() < restarts.timeoutMillis()
                && !FleetRules.listLeftApplications(rollout).isEmpty()
                && rollout.targets().values().stream()
                        .allMatch(each -> each.progress().dropped());
    }

    /** Returns false if a lost instance of the application was only too slow, or has left for another reason than the release. */
    private static boolean hasVanished(Rollout rollout, String application, CoordinatorInput input) {
        return rollout.targets().entrySet().stream()
                .filter(each -> each.getKey().application().equals(application)
                        && each.getValue().progress().state() == InstanceState.LOST)
                .allMatch(each -> !each.getValue().progress().dropped()
                        && input.absentMillis().containsKey(each.getKey()));
    }

    /** Returns the last transition, unless a confirmation is missing. Call it only when every target has responded. */
    static Optional<Transition> end(Rollout rollout, CoordinatorInput input) {
        Newcomers newcomers = new Newcomers(rollout, input);
        if (newcomers.areAwaited()) return newcomers.expire();
        if (!FleetRules.listLostApplications(rollout).isEmpty() || awaitsSuccessor(rollout, input))
            return Optional.empty();
        RolloutRecord record = rollout.record();
        String left = RolloutReasons.describeLeft(FleetRules.listLeftApplications(rollout));
        String why =
                RolloutReasons.join(RolloutReasons.join(record.reason(), left), RolloutReasons.describeGaps(rollout));
        if (newcomers.areUnknown())
            why = RolloutReasons.join("instances that joined during the rollout could not be listed", why);
        boolean futile = record.kind() == RolloutKind.RESTART
                && record.plan().restarts().scope() == RestartScope.ALL
                && rollout.targets().values().stream()
                        .noneMatch(each -> each.progress().restarted());
        return Optional.of(
                futile
                        ? Moves.back(
                                rollout,
                                StopCause.INCONCLUSIVE,
                                RolloutReasons.join("no instance was restarted", why),
                                input.nowMillis())
                        : Moves.end(rollout, Phase.COMMITTED, why, input.nowMillis()));
    }

    static Optional<Transition> enrol(Rollout rollout, Predicate<String> applications, CoordinatorInput input) {
        List<InstanceChange> changes = new ArrayList<>();
        for (InstanceRef each : input.concerned()) {
            Target known = rollout.targets().get(each);
            if (!applications.test(each.application()) || input.absentMillis().containsKey(each)) continue;
            if (known != null && !FleetRules.mayReturn(known.progress())) continue;
            InstanceProgress offered = new InstanceProgress(
                            InstanceState.OFFERED, "", rollout.record().step(), input.nowMillis())
                    .withPlacement(TargetPlacement.INITIAL.withPlace(TargetPlacement.LAST));
            changes.add(new InstanceChange(each, offered, known == null ? 0 : known.revision()));
        }
        return Moves.mark(changes);
    }
}
