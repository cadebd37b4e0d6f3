package dev.attune.rollout.coordinate;

import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetPlacement;
import dev.attune.rollout.rules.FleetRules;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.RolloutReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The instances that have joined one rollout, at one moment after its switch. Those that joined earlier may have started with the previous release,
 * so the rollout needs their reports. Later ones start with the release. They are enrolled only while restarts go on, so that scaling cannot prolong a rollout.
 */
final class Newcomers {
    private final Rollout rollout;
    private final RolloutRecord record;
    private final RestartPlan restarts;
    private final CoordinatorInput input;

    Newcomers(Rollout rollout, CoordinatorInput input) {
        this.rollout = rollout;
        this.record = rollout.record();
        this.restarts = record.plan().restarts();
        this.input = input;
    }

    /** Without restarts, a rollout that chooses its targets at or after its switch has missed nobody. */
    static boolean areExpected(RolloutRecord record) {
        RolloutPlan plan = record.plan();
        return record.phase() == Phase.DO_COMMIT
                && (plan.restarts().isRequested()
                        || !(plan.kind() == RolloutKind.PUBLISHED_WRITE
                                || plan.strategy() instanceof Strategy.Immediate));
    }

    /** Returns whether the nodes have not listed their instances since the switch. */
    boolean areUnknown() {
        return areExpected(record) && input.atSwitch() == null;
    }

    /** Returns the transition that makes targets of the newcomers. */
    Optional<Transition> enrol(boolean restarting) {
        if (!areExpected(record)) return Optional.empty();
        SortedSet<InstanceRef> joined = new TreeSet<>();
        if (input.atSwitch() != null) joined.addAll(input.atSwitch());
        // A restart of all instances would restart each later one too.
        if ((restarting && restarts.isRequested() && restarts.scope() != RestartScope.ALL)
                || (FleetRules.lacksCanary(rollout) && input.elapsedMillis() < restarts.timeoutMillis()))
            joined.addAll(input.concerned());
        List<InstanceChange> changes = new ArrayList<>();
        for (InstanceRef each : joined) {
            Target known = rollout.targets().get(each);
            if (known == null || mayReturn(each, known.progress())) changes.add(offer(each, known));
        }
        return Moves.mark(changes).or(this::demoteUnproven);
    }

    /** The result names an instance that was given up after the switch. Waiting for it again would not help. */
    private boolean mayReturn(InstanceRef instance, InstanceProgress progress) {
        return FleetRules.mayReturn(progress)
                && (progress.step() < record.step()
                        || progress.cause().isOrderlyStop()
                        || (FleetRules.lacksCanary(rollout)
                                && !input.absentMillis().containsKey(instance)));
    }

    /** Once its application runs the release, a target that was never seen running counts as a newcomer. Its image may be broken. */
    private Optional<Transition> demoteUnproven() {
        if (!hasUnproven()) return Optional.empty();
        Set<String> proven = FleetTally.of(rollout).agreed().keySet();
        List<InstanceChange> changes = new ArrayList<>();
        rollout.targets().forEach((instance, target) -> {
            if (proven.contains(instance.application()) && FleetRules.isUnproven(record, target.progress()))
                changes.add(offer(instance, target));
        });
        return Moves.mark(changes);
    }

    private boolean hasUnproven() {
        return rollout.targets().values().stream().anyMatch(each -> FleetRules.isUnproven(record, each.progress()));
    }

    private InstanceChange offer(InstanceRef instance, @Nullable Target known) {
        InstanceProgress offered = new InstanceProgress(InstanceState.OFFERED, "", record.step(), input.nowMillis())
                .withPlacement(TargetPlacement.INITIAL.withPlace(TargetPlacement.NEWCOMER));
        return new InstanceChange(instance, offered, known == null ? 0 : known.revision());
    }

    /** Returns the transition that drops the newcomers whose refusals do not count. A process that started with the release says nothing about the previous one. */
    Optional<Transition> excuse() {
        if (record.phase() != Phase.DO_COMMIT) return Optional.empty();
        List<InstanceChange> changes = new ArrayList<>();
        rollout.targets().forEach((instance, target) -> {
            InstanceProgress progress = target.progress();
            if (!progress.isNewcomer()
                    || progress.dropped()
                    || !progress.state().isRefusal()) return;
            if (progress.starts() > 0)
                changes.add(new InstanceChange(
                        instance, FleetRules.excuseNewcomer(record, instance, progress), target.revision()));
        });
        return Moves.mark(changes);
    }

    /** Returns whether the end of the rollout waits for a poll, or for the report of a newcomer. */
    boolean areAwaited() {
        return (areUnknown() && input.elapsedMillis() < FleetCensus.DEADLINE_MILLIS)
                || !listSilent().isEmpty();
    }

    /** Returns the transition that gives up on the newcomers that have not reported in time. They may have to complete a start first. */
    Optional<Transition> expire() {
        long deadline = restarts.isRequested()
                ? restarts.timeoutMillis()
                : record.plan().strategy().applyMillis();
        if (input.timers().idleMillis() < deadline) return Optional.empty();
        String why = "it did not respond within " + RolloutReasons.formatMillis(deadline);
        return Moves.mark(listSilent().stream()
                .map(each -> new InstanceChange(
                        each.getKey(),
                        FleetRules.excuseSilence(
                                        rollout, each.getKey(), each.getValue().progress(), why, input.nowMillis())
                                .orElseThrow(),
                        each.getValue().revision()))
                .toList());
    }

    private List<Map.Entry<InstanceRef, Target>> listSilent() {
        if (record.phase() != Phase.DO_COMMIT) return List.of();
        return rollout.targets().entrySet().stream()
                .filter(each -> each.getValue().progress().isNewcomer()
                        && each.getValue().progress().state() == InstanceState.OFFERED)
                .toList();
    }
}
