package dev.attune.rollout.coordinate;

import dev.attune.model.rollout.ClientSentences;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetCause;
import dev.attune.rollout.rules.FleetRules;
import dev.attune.rollout.rules.RolloutReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The restarts of one rollout at one moment. It decides which instance restarts next, and when a restart has failed. */
final class RestartSequence {
    // A process may be killed once or twice for reasons other than the release.
    private static final int STARTS_MAX = 3;
    private static final int HUNG_MAX = 2;
    // Long enough for a service manager to start a supervisor again, and for an election.
    private static final long RELOAD_ABSENCE_MILLIS = 30_000;

    private final Rollout rollout;
    private final RolloutRecord record;
    private final RestartPlan plan;
    private final CoordinatorInput input;
    private final SortedMap<InstanceRef, Target> targets;
    private final SortedMap<InstanceRef, Target> pending = new TreeMap<>();
    private final SortedMap<InstanceRef, Target> restarted = new TreeMap<>();
    // One process is several targets if it subscribes to several applications, so these are ids.
    private final Set<String> restartingIds = new TreeSet<>();

    RestartSequence(Rollout rollout, CoordinatorInput input) {
        this.rollout = rollout;
        this.record = rollout.record();
        this.plan = record.plan().restarts();
        this.input = input;
        this.targets = rollout.targets();
        targets.forEach((instance, target) -> {
            InstanceProgress progress = target.progress();
            if (progress.state() == InstanceState.RESTART_PENDING) pending.put(instance, target);
            if (progress.state() == InstanceState.RESTARTING) restartingIds.add(instance.id());
            if (progress.restarted()) restarted.put(instance, target);
        });
    }

    /** Returns whether an instance is restarting or waits for its turn. */
    boolean isUnfinished() {
        return !pending.isEmpty() || !restartingIds.isEmpty();
    }

    /** Returns whether a restart explains why a target has no connection. The restart timeout then applies. */
    boolean explainsAbsence(InstanceRef instance) {
        Target target = targets.get(instance);
        if (target != null && FleetRules.awaitsStart(record, instance, target.progress())) return true;
        // Without requested restarts, only supervisors take turns, and they stay connected.
        return restartingIds.contains(instance.id())
                || (record.phase().isUndo() && plan.isRequested() && restarted.containsKey(instance));
    }

    /** The failure that has caused a rollback says nothing about the earlier release. */
    private boolean hasRestartFailed() {
        return restarted.values().stream()
                .anyMatch(each ->
                        each.progress().state().isRefusal() && each.progress().step() == record.step());
    }

    /**
     * Returns the transition that drops a restarting instance whose place a new instance has taken. A pod that is deleted while its
     * process is down cannot report an orderly stop. A slow start looks the same, so the instance first gets half of its timeout.
     */
    Optional<Transition> dropReplaced() {
        if (record.phase().isUndo()) return Optional.empty();
        return restarted.entrySet().stream()
                .filter(each -> each.getValue().progress().state() == InstanceState.RESTARTING)
                .map(Map.Entry::getKey)
                .filter(each -> isLongAbsent(each) && hasSuccessor(each.application()))
                .findFirst()
                .flatMap(gone -> dropProcess(gone.id(), "it was replaced during its restart"));
    }

    private boolean isLongAbsent(InstanceRef instance) {
        long millis = input.absentMillis().getOrDefault(instance, 0L);
        return millis != Presence.FLAPPING && millis >= plan.timeoutMillis() / 2;
    }

    /** Each new instance replaces only one, so that it cannot hide a release that stops every restarted instance. */
    private boolean hasSuccessor(String application) {
        Stream<InstanceRef> enrolled = targets.entrySet().stream()
                .filter(each -> each.getValue().progress().isNewcomer())
                .map(Map.Entry::getKey);
        long newcomers = Stream.concat(enrolled, input.concerned().stream().filter(each -> !targets.containsKey(each)))
                .filter(each -> each.application().equals(application))
                .count();
        long gone = targets.entrySet().stream()
                .filter(each -> each.getKey().application().equals(application))
                .map(each -> each.getValue().progress())
                .filter(each -> each.dropped() && each.step() == record.step())
                .count();
        return newcomers > gone;
    }

    private Optional<Transition> dropProcess(String id, String reason) {
        List<InstanceChange> changes = new ArrayList<>();
        targets.forEach((instance, target) -> {
            if (!instance.id().equals(id) || target.progress().state().isRefusal()) return;
            InstanceProgress dropped =
                    FleetRules.dropStopped(record, instance, target.progress(), reason, input.nowMillis());
            changes.add(new InstanceChange(instance, dropped, target.revision()));
        });
        return Moves.mark(changes);
    }

    /** Returns the transition that ends the restarts which take too long or never stay up. */
    Optional<Transition> expire() {
        List<InstanceChange> changes = new ArrayList<>();
        for (Map.Entry<InstanceRef, Target> each : targets.entrySet()) {
            InstanceRef instance = each.getKey();
            Target target = each.getValue();
            InstanceProgress progress = target.progress();
            boolean restarting = progress.state() == InstanceState.RESTARTING
                    && !(record.phase().isUndo() && progress.step() < record.step());
            if ((isStarting(progress) && progress.starts() > STARTS_MAX)
                    || (restarting && input.absentMillis().getOrDefault(instance, 0L) == Presence.FLAPPING)) {
                changes.add(change(
                        instance,
                        target,
                        InstanceState.FAILED,
                        "it keeps restarting; look for an out-of-memory kill or a failed probe"));
            } else if (restarting
                    && FleetRules.isReloading(record, progress)
                    && input.absentMillis().getOrDefault(instance, 0L) >= RELOAD_ABSENCE_MILLIS) {
                String why = "it was disconnected for " + RolloutReasons.formatMillis(RELOAD_ABSENCE_MILLIS)
                        + " during its turn";
                if (!record.phase().isUndo() && mayGoOnWithout(instance))
                    return dropProcess(instance.id(), TargetCause.MISSED_TURN.encode() + why);
                changes.add(change(instance, target, InstanceState.LOST, why));
            } else if (restarting
                    && input.timers().restartMillis().getOrDefault(instance, 0L) >= plan.timeoutMillis()) {
                boolean stalled = isStalled(progress);
                String why = stalled
                        ? TargetCause.STALLED.encode() + RolloutReasons.formatMillis(plan.timeoutMillis())
                        : "it was not ready within " + plan.timeoutMillis() / 1000 + " s";
                if (stalled && mayGoOnWithout(instance)) return dropProcess(instance.id(), why);
                // The rollback restarts a failed instance, but not a lost one.
                boolean runsRelease = !stalled && !input.absentMillis().containsKey(instance);
                changes.add(change(instance, target, runsRelease ? InstanceState.FAILED : InstanceState.LOST, why));
            }
        }
        return Moves.mark(changes);
    }

    /** Returns whether a process has started with the release, and none has reported that it is ready. */
    boolean isStarting(InstanceProgress progress) {
        return !record.phase().isUndo()
                && progress.starts() > 0
                && progress.state() != InstanceState.APPLIED
                && !progress.state().isRefusal();
    }

    /** Returns whether it is known that a restart has not tried the release. A supervisor tries it without a new process of its own. */
    private boolean isStalled(InstanceProgress progress) {
        return plan.isRequested()
                && !record.phase().isUndo()
                && progress.starts() == 0
                && !ClientSentences.isSupervised(progress.reason());
    }

    /** Until one restart has worked, a missing supervisor or a shutdown that always hangs could take down every instance. */
    private boolean mayGoOnWithout(InstanceRef stalled) {
        List<InstanceProgress> others = targets.entrySet().stream()
                .filter(each -> each.getKey().application().equals(stalled.application())
                        && !each.getKey().equals(stalled))
                .map(each -> each.getValue().progress())
                .toList();
        if (others.stream().anyMatch(InstanceProgress::isBackFromRestart)) return true;
        long earlier = others.stream()
                .filter(each -> each.cause() == TargetCause.STALLED || each.cause() == TargetCause.MISSED_TURN)
                .count();
        long remaining = others.stream()
                .filter(each -> !each.state().isRefusal() && !each.isNewcomer())
                .count();
        boolean hangs = !input.absentMillis().containsKey(stalled);
        return hangs ? earlier < HUNG_MAX && remaining > 0 : earlier == 0 && remaining > 1;
    }

    /** Returns the transition that adds to a rollback the instances that have connected during the rollout. They may have started with its release. */
    Optional<Transition> enrolForRollback() {
        if (record.phase() != Phase.ROLLING_BACK
                || !plan.isRequested()
                || input.elapsedMillis() >= FleetRules.RECONNECTION_MILLIS) return Optional.empty();
        return Confirmation.enrol(rollout, application -> true, input);
    }

    /** Returns the transition that starts the next restarts. Call it only when every other target has responded. */
    Optional<Transition> startNext() {
        List<InstanceChange> changes = new ArrayList<>();
        if (hasRestartFailed()) {
            // Only a rollback gets here. A running instance is better than another one that does not start.
            pending.forEach((instance, target) -> changes.add(change(
                    instance,
                    target,
                    InstanceState.FAILED,
                    "it needs a restart to use the earlier release, but another restart failed")));
            return Moves.mark(changes);
        }
        if (record.paused() || input.waits() || isRestartedInstanceAway()) return Optional.empty();
        StartWait starts = new StartWait(rollout, input);
        pending.forEach((instance, target) -> {
            // An instance that has died would hold the turn until the timeout.
            if (!record.phase().isUndo() && input.absentMillis().containsKey(instance)) return;
            if (restartingIds.size() + changes.size() < plan.batch()
                    && !restartingIds.contains(instance.id())
                    && starts.tryStop(instance))
                changes.add(change(
                        instance,
                        target,
                        InstanceState.RESTARTING,
                        target.progress().reason()));
        });
        return Moves.mark(changes).or(starts::requestReports);
    }

    /** Returns whether the next restarts would stop the last instance that serves, while another one may be starting. */
    boolean waitsForStart() {
        StartWait starts = new StartWait(rollout, input);
        Map<String, Integer> stopped = new TreeMap<>();
        for (InstanceRef each : pending.keySet())
            if (stopped.merge(each.application(), 1, Integer::sum) <= plan.batch() && !starts.tryStop(each))
                return true;
        return false;
    }

    /** Returns whether an instance that came back from its restart has no connection again. */
    boolean isRestartedInstanceAway() {
        return !record.phase().isUndo()
                && restarted.keySet().stream()
                        .anyMatch(each ->
                                !explainsAbsence(each) && input.absentMillis().containsKey(each));
    }

    /** Returns the transition that starts a stage again after its restarts, so that its time and its guards cover the new processes. */
    Optional<Transition> restartStage() {
        boolean justRestarted =
                restarted.values().stream().anyMatch(each -> each.progress().step() == record.step());
        if (record.phase() != Phase.STAGE || record.paused() || !justRestarted) return Optional.empty();
        RolloutRecord next =
                record.movedToStage(record.at().stage(), record.at().bound(), record.reason(), input.nowMillis());
        return Optional.of(new Transition.Move(next, List.of(), true));
    }

    private InstanceChange change(InstanceRef instance, Target target, InstanceState state, String reason) {
        InstanceProgress next = target.progress().advance(state, reason, record.step(), input.nowMillis());
        return new InstanceChange(instance, next, target.revision());
    }
}
