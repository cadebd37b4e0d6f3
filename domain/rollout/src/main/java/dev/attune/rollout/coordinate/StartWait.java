package dev.attune.rollout.coordinate;

import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Keeps a restart from stopping the last instance of an application that serves, while another one is starting. It sees one rollout at one moment. */
final class StartWait {
    private final Rollout rollout;
    private final CoordinatorInput input;
    private final Map<String, Integer> serving = new TreeMap<>();
    private final Map<String, List<InstanceRef>> starting = new TreeMap<>();
    private final Set<String> held = new TreeSet<>();

    StartWait(Rollout rollout, CoordinatorInput input) {
        this.rollout = rollout;
        this.input = input;
        RestartPlan plan = rollout.record().plan().restarts();
        boolean restartsForRelease =
                plan.isRequested() && !rollout.record().phase().isUndo();
        boolean timedOut = input.timers().idleMillis() >= plan.timeoutMillis();
        if (!restartsForRelease || timedOut) return;
        // A replacement has no name until it connects.
        for (String each : input.replacing()) starting.put(each, new ArrayList<>());
        rollout.targets().forEach((instance, target) -> {
            InstanceProgress progress = target.progress();
            if (progress.state().isRefusal()
                    || progress.state() == InstanceState.RESTARTING
                    || input.absentMillis().containsKey(instance)) return;
            if (progress.mayBeStarting()) addStarting(instance);
            else serving.merge(instance.application(), 1, Integer::sum);
        });
        // A stage enrols these if a restart waits for them.
        if (rollout.record().phase() == Phase.STAGE)
            for (InstanceRef each : input.concerned()) if (!rollout.targets().containsKey(each)) addStarting(each);
    }

    private void addStarting(InstanceRef instance) {
        starting.computeIfAbsent(instance.application(), none -> new ArrayList<>())
                .add(instance);
    }

    /** Returns whether an instance may stop now. If so, it does not count as serving in later calls. */
    boolean tryStop(InstanceRef instance) {
        String application = instance.application();
        if (serving.merge(application, -1, Integer::sum) > 0 || !starting.containsKey(application)) return true;
        held.add(application);
        return false;
    }

    /** Returns the transition that asks for the end of the starts that {@link #tryStop} waits for. After the switch, each target reports anyway. */
    Optional<Transition> requestReports() {
        if (rollout.record().phase() != Phase.STAGE) return Optional.empty();
        List<InstanceChange> changes = new ArrayList<>();
        for (String application : held)
            for (InstanceRef each : starting.getOrDefault(application, List.of())) {
                Target target = rollout.targets().get(each);
                if (target == null || target.progress().cause() == TargetCause.START_AWAITED) continue;
                InstanceProgress awaited = target.progress()
                        .advance(
                                InstanceState.OFFERED,
                                TargetCause.START_AWAITED.encode(),
                                rollout.record().step(),
                                input.nowMillis());
                changes.add(new InstanceChange(each, awaited, target.revision()));
            }
        return Moves.mark(changes);
    }
}
