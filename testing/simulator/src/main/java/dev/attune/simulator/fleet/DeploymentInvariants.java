package dev.attune.simulator.fleet;

import dev.attune.model.config.Coordinate;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetCause;
import dev.attune.simulator.judge.BrokenInvariant;
import dev.attune.simulator.judge.Invariant;
import dev.attune.simulator.reach.RolloutMarker;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the decisions of rollouts with what the pods really run (R11, R12). Rollouts run one at a time. */
final class DeploymentInvariants {
    // The leader needs two polls and a write to learn that a pod has come or gone.
    private static final long NOTICE = 200_000;

    private final FleetState fleet;
    private final List<Instance> pods;
    private final Deployer deployer;
    private Set<InstanceRef> originals = Set.of();
    private final Set<InstanceRef> canaries = new HashSet<>();
    private Set<InstanceRef> servingAtSwitch = Set.of();
    private Phase phase = Phase.QUEUED;
    private boolean skippedStages;
    private long lastRedundant;

    DeploymentInvariants(FleetState fleet, List<Instance> pods, Deployer deployer) {
        this.deployer = deployer;
        this.fleet = fleet;
        this.pods = pods;
    }

    void start() {
        fleet.judge().onMove(this::checkMove);
        fleet.judge().onTurn(this::checkTurn);
        // A pod can start and be removed between two samples.
        deployer.beforeRemoval(this::noteRedundancy);
        watchRedundancy();
    }

    private void watchRedundancy() {
        noteRedundancy();
        fleet.time().after(10_000, this::watchRedundancy);
    }

    private void noteRedundancy() {
        if (listServing().size() > 1) lastRedundant = fleet.time().now();
    }

    private Set<InstanceRef> listServing() {
        return pods.stream().filter(Instance::isServing).map(Instance::ref).collect(Collectors.toSet());
    }

    private void checkTurn(InstanceRef instance) {
        if (phase.isUndo()) return;
        if (!originals.contains(instance)) fleet.reach().mark(RolloutMarker.NEWCOMER_RESTARTED);
        long known = fleet.time().now() - NOTICE;
        if (lastRedundant > known || !listServing().equals(Set.of(instance))) return;
        if (deployer.isReplacingSince(known))
            throw new BrokenInvariant(
                    Invariant.SOMEBODY_SERVES, instance + " restarts while an evicted pod is replaced");
        for (Instance each : pods)
            if (each.isStartingSince(known))
                throw new BrokenInvariant(
                        Invariant.SOMEBODY_SERVES, instance + " restarts while " + each.ref() + " starts");
    }

    private void checkMove(RolloutRecord record) {
        Rollout rollout = new Rollout(
                record,
                1,
                Objects.requireNonNull(fleet.judge().board().entry(record.number()))
                        .targets());
        if (phase == Phase.PENDING) {
            originals = Set.copyOf(rollout.targets().keySet());
            canaries.clear();
        }
        // A vote shows which pods are starting, so only the others count from then on.
        if (phase == Phase.CAN_COMMIT && record.phase() == Phase.STAGE)
            originals = pods.stream()
                    .filter(each -> each.image() != PodImage.BROKEN)
                    .map(Instance::ref)
                    .filter(originals::contains)
                    .collect(Collectors.toSet());
        phase = record.phase();
        rollout.targets().keySet().stream().filter(rollout::isCanary).forEach(canaries::add);
        if (phase == Phase.DO_COMMIT) servingAtSwitch = listServing();
        if (record.paused()
                && rollout.targets().values().stream()
                        .anyMatch(each -> each.progress().cause() == TargetCause.ENDED_ITSELF))
            fleet.reach().mark(RolloutMarker.PAUSED_FOR_ENDING_CANARIES);
        if (phase.isUndo()) checkFailure(rollout);
        skippedStages = record.cause() == StepCause.CRASH_LOOP;
        if (phase == Phase.COMMITTED) pods.forEach(each -> checkSuccess(rollout, each));
    }

    private void checkFailure(Rollout rollout) {
        String reason = rollout.record().reason();
        if (fleet.options().climate() == FleetOptions.Climate.CRASH_LOOP)
            throw new BrokenInvariant(Invariant.REPAIR_ARRIVES, reason);
        // In a crash loop, the first processes to start are the canaries.
        if (skippedStages)
            rollout.targets().forEach((instance, target) -> {
                if (target.progress().restarted()) canaries.add(instance);
            });
        boolean proven = rollout.targets().values().stream()
                .anyMatch(each -> each.progress().state() == InstanceState.APPLIED);
        for (Instance each : pods) {
            if (originals.contains(each.ref()) || !reason.startsWith(each.ref() + " ")) continue;
            if (each.image() == PodImage.SECOND) fleet.reach().mark(RolloutMarker.NEWCOMER_REJECTED);
            if (each.image() == PodImage.BROKEN && proven && !canaries.contains(each.ref()))
                throw new BrokenInvariant(Invariant.STOPS_ARE_HARMLESS, "a broken image fails a release: " + reason);
        }
    }

    /** A pod that can run the release must run it. Only one that rejects it may merely be named, unless it served at the switch. */
    private void checkSuccess(Rollout rollout, Instance pod) {
        RolloutRecord record = rollout.record();
        if (pod.image() == PodImage.BROKEN) fleet.reach().mark(RolloutMarker.COMMITTED_BESIDE_BROKEN_IMAGE);
        Map<Coordinate, Long> started = pod.startedWith();
        if (!pod.isConnected() || started == null) return;
        if (pod.image() == PodImage.NEEDS_REPAIR) fleet.reach().mark(RolloutMarker.CRASH_LOOP_REPAIRED);
        Map<Coordinate, Long> used = record.plan().restarts().isRequested() ? started : pod.inForce();
        if (record.plan().files().stream().allMatch(each -> used.getOrDefault(each.file(), 0L) == each.after())) return;
        Target target = rollout.targets().get(pod.ref());
        boolean named =
                target != null && target.progress().dropped() && record.reason().contains("dropped out");
        boolean counts = servingAtSwitch.contains(pod.ref());
        if (named && !counts && pod.image().rejects(fleet.judge().board().state(pod.ref()))) return;
        throw new BrokenInvariant(
                Invariant.NOBODY_LEFT_BEHIND,
                pod.ref() + " runs " + used + " after rollout " + record.number() + ", as " + target);
    }
}
