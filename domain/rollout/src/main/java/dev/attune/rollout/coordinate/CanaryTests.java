package dev.attune.rollout.coordinate;

import dev.attune.model.rollout.ClientSentences;
import dev.attune.model.rollout.Judgement;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetCause;
import dev.attune.rollout.record.TargetPlacement;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.rollout.rules.FleetRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The tests of one protected write at one moment. A canary also gets worse through its host, a deployment or an outage, so only harm that comes
 * back with the value is evidence.
 *
 * <pre>
 * first test ─ doubtful failure ─▶ withdrawn ─ all are up and well ─▶ second test ─ failure ─▶ rolled back
 *      │                              │                                    │
 *      └─ passed ─▶ released          └─ not in time ─▶ rolled back        └─ passed ─▶ released
 * </pre>
 *
 * The second test is a second stage, which the plan gains at the first failure. While the value is withdrawn, that stage has no cohort. A canary
 * without work is withdrawn too, and its test begins again. The guards decide whether instances are well, and this class whether they are up.
 *
 * <p>A write in an incident gets one short test, because nothing gets well for a second.
 */
final class CanaryTests {

    /** How long a short test waits for an instance before it chooses its canary without it. */
    static final long SHORT_WAIT_MILLIS = 2_000;

    // The rest of a short test's time is for the release.
    private static final double SHORT_TEST_SHARE = 0.93;
    // If one in so many instances is down without the value, the loss of a canary is no evidence.
    private static final int INSTANCES_PER_DOWN = 3;
    private final Rollout rollout;
    private final RolloutRecord record;
    private final Strategy.Progressive plan;
    private final CoordinatorInput input;

    private CanaryTests(Rollout rollout, Strategy.Progressive plan, CoordinatorInput input) {
        this.rollout = rollout;
        this.record = rollout.record();
        this.plan = plan;
        this.input = input;
    }

    /** Returns empty unless the rollout is in a stage of a protected write. */
    static Optional<CanaryTests> of(Rollout rollout, CoordinatorInput input) {
        RolloutRecord record = rollout.record();
        return record.kind() == RolloutKind.PROTECTED_WRITE
                        && record.phase() == Phase.STAGE
                        && record.plan().strategy() instanceof Strategy.Progressive plan
                ? Optional.of(new CanaryTests(rollout, plan, input))
                : Optional.empty();
    }

    /** Returns the transition that ends a test, if it has failed or its canary has no work. Empty leaves the stage to the rules of all rollouts. */
    Optional<Transition> endTest() {
        if (plan.isShortTest()) return endShortTest();
        // Only a rollback restarts an instance with the previous value, and a refusal is no doubt.
        if (rollout.hasRestarts() || findTarget(CanaryTests::hasRefused).isPresent()) return Optional.empty();
        Optional<String> failure = findVerdict(Judgement.DOUBT).or(this::findLoss);
        if (failure.isEmpty())
            return findVerdict(Judgement.UNTESTED)
                    .map(this::giveUp)
                    .or(() -> findVerdict(Judgement.IDLE)
                            .map(why -> withdraw(rollout, StepCause.CANARY_IDLE.encode() + why)));
        if (record.isSecondTest())
            return Optional.of(Moves.back(
                    rollout,
                    findVerdict(Judgement.DOUBT).isPresent() ? StopCause.GUARD : StopCause.FAILURE,
                    "in its second test too, " + VerdictRecord.describe(Judgement.DOUBT, failure.get()),
                    input.nowMillis()));
        Stage stage = plan.stages().get(0);
        RolloutRecord twice = record.withPlan(record.plan().withStrategy(plan.startingWith(stage)));
        return Optional.of(withdraw(
                new Rollout(twice, rollout.recordRevision(), rollout.targets()),
                StepCause.TEST_FAILED.encode() + failure.get()));
    }

    /** The time counts from the write's arrival, so that neither a slow vote nor a new canary or leader prolongs it. */
    private Optional<Transition> endShortTest() {
        if (findVerdict(Judgement.DOUBT).or(() -> findVerdict(Judgement.FAILED)).isPresent()
                || findTarget(CanaryTests::hasRefused).isPresent()) return Optional.empty();
        long now = input.nowMillis();
        boolean isOver = Math.max(input.elapsedMillis(), now - record.times().createdMillis())
                >= SHORT_TEST_SHARE * plan.stages().getFirst().minimumMillis();
        Optional<String> loss = findLoss().or(() -> findSilentCanary().filter(_ -> isOver));
        if (loss.isEmpty() && !isOver) return Optional.empty();
        if (loss.isPresent() && !areOthersDown())
            return Optional.of(
                    Moves.back(rollout, StopCause.FAILURE, VerdictRecord.describe(Judgement.DOUBT, loss.get()), now));
        String gap = loss.isPresent()
                ? "the release: its canary was lost, like instances without the value"
                : findVerdict(Judgement.WAITING).orElse("the release: its guards gave no verdict in time");
        String why = loss.isEmpty() && findVerdict(Judgement.PASSED).isPresent()
                ? ""
                : VerdictRecord.describe(Judgement.NOT_JUDGED, gap);
        Transition.Move release = Moves.switchFiles(rollout, why, now);
        return Optional.of(release.with(rollout.targets().entrySet().stream()
                .filter(each -> hasDied(each.getValue().progress())
                        && !each.getValue().progress().dropped())
                .map(each -> new InstanceChange(
                        each.getKey(),
                        drop(each.getValue().progress(), release.next().step()),
                        each.getValue().revision()))
                .toList()));
    }

    private Optional<String> findSilentCanary() {
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            InstanceProgress progress = each.getValue().progress();
            boolean isFrozen = progress.state() == InstanceState.ACCEPTED
                    && !progress.abstains()
                    && input.elapsedMillis() > FleetRules.RECONNECTION_MILLIS;
            if (rollout.isCanary(each.getKey())
                    && (isFrozen || input.absentMillis().containsKey(each.getKey())))
                return Optional.of("on the canary " + each.getKey() + ": it stopped responding");
        }
        return Optional.empty();
    }

    /** Returns whether instances crash or hang without the value too. A deployment only stops them. */
    private boolean areOthersDown() {
        int others = 0;
        int down = 0;
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            InstanceProgress progress = each.getValue().progress();
            if (rollout.isCanary(each.getKey()) || progress.cause().isOrderlyStop()) continue;
            others++;
            if (progress.dropped() || input.absentMillis().containsKey(each.getKey())) down++;
        }
        return down > 0 && INSTANCES_PER_DOWN * down >= others;
    }

    private static boolean hasRefused(InstanceProgress progress) {
        return progress.state() == InstanceState.REJECTED
                || (progress.state() == InstanceState.FAILED && !hasDied(progress));
    }

    /** A supervisor can start the next process before the canary counts as lost. */
    private static boolean hasDied(InstanceProgress progress) {
        return progress.state() == InstanceState.LOST
                || (progress.state() == InstanceState.FAILED && ClientSentences.isUnaskedRestart(progress.reason()));
    }

    private Optional<String> findTarget(Predicate<InstanceProgress> condition) {
        return rollout.targets().entrySet().stream()
                .filter(each -> condition.test(each.getValue().progress()))
                .map(each -> each.getKey() + ": " + each.getValue().progress().reason())
                .findFirst();
    }

    /** Returns the detail of the present verdict if it has this judgement. */
    private Optional<String> findVerdict(Judgement judgement) {
        return Optional.ofNullable(input.verdict())
                .filter(each -> each.at(record.step()) == judgement)
                .map(VerdictRecord::detail);
    }

    /** A process that gives up because of a value looks like a job that has finished, but jobs also finish without the value. */
    private Optional<String> findLoss() {
        boolean othersStop =
                findTarget(each -> each.placement().otherStops() > 0).isPresent();
        return findTarget(each -> each.dropped() ? !othersStop && hasGivenUp(each, record.step()) : hasDied(each))
                .map(why -> "on the canary " + why);
    }

    private static boolean hasGivenUp(InstanceProgress progress, long step) {
        return progress.cause() == TargetCause.ENDED_ITSELF
                && progress.placement().canaryStops() > 0
                && progress.step() == step;
    }

    /** Gives the canaries the previous value, and places them behind all other targets. */
    private Transition withdraw(Rollout planned, String why) {
        int stage = ((Strategy.Progressive) planned.record().plan().strategy())
                        .stages()
                        .size()
                - 1;
        Transition.Move move = Moves.assignCohort(planned, stage, StageCohort.EMPTY, why, input.nowMillis());
        List<InstanceChange> changes = new ArrayList<>();
        rollout.targets().forEach((instance, target) -> {
            InstanceProgress progress = target.progress();
            if (rollout.isCanary(instance) || (progress.state() == InstanceState.LOST && !progress.dropped()))
                changes.add(new InstanceChange(
                        instance, retire(progress, move.next().step()), target.revision()));
        });
        return move.with(changes);
    }

    private InstanceProgress retire(InstanceProgress canary, long step) {
        if (canary.state() == InstanceState.LOST) return drop(canary, step);
        return canary.advance(InstanceState.OFFERED, "", step, input.nowMillis())
                .withPlacement(canary.placement().withPlace(TargetPlacement.TESTED));
    }

    private InstanceProgress drop(InstanceProgress canary, long step) {
        String why = "it was lost with the release: " + canary.reason();
        TargetPlacement tested = canary.placement().withPlace(TargetPlacement.TESTED);
        return new InstanceProgress(InstanceState.LOST, why, step, input.nowMillis(), false, true, tested);
    }

    /** Returns the next transition of a write whose value is withdrawn. */
    Optional<Transition> resume() {
        CanaryReplacement canaries = new CanaryReplacement(rollout, plan, input);
        Optional<Transition> enrolment = canaries.enrolNewcomers();
        if (enrolment.isPresent()) return enrolment;
        Optional<InstanceRef> missing = findMissing();
        int stage = record.at().stage();
        // The guards give up first, unless they are missing.
        boolean isOverdue =
                input.elapsedMillis() >= 2 * (plan.stages().get(stage).minimumMillis() + plan.verdictMillis());
        Optional<String> obstacle = findVerdict(Judgement.UNTESTED)
                .or(() -> Optional.of("its guards gave no verdict in time").filter(any -> isOverdue));
        if (obstacle.isPresent())
            return Optional.of(giveUp(record.reason() + "; then "
                    + missing.map(each -> each + " did not come back, and ").orElse("") + obstacle.get()));
        if (missing.isPresent() || !findVerdict(Judgement.WELL).equals(Optional.of(rollout.describeFleet())))
            return Optional.empty();
        return canaries.dropAbsent()
                .or(() -> canaries.chooseCanaries(stage))
                .or(() -> Optional.of(Moves.enterStage(rollout, stage, "", input.nowMillis())));
    }

    /** Returns the rollback of a write against which there is a doubt, but no evidence. Pipelines must not repeat it: its value may hang instances. */
    private Transition giveUp(String why) {
        return Moves.back(rollout, StopCause.UNTESTED, StepCause.UNTESTED.encode() + why, input.nowMillis());
    }

    /** Returns an instance that has died or is stuck, unless enough new ones have joined its application. */
    private Optional<InstanceRef> findMissing() {
        Map<String, Integer> shortfall = new TreeMap<>();
        List<InstanceRef> missing = new ArrayList<>();
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            InstanceProgress progress = each.getValue().progress();
            String application = each.getKey().application();
            boolean hasGivenUp = hasGivenUp(progress, record.step() - 1);
            if (progress.dropped()
                    ? hasGivenUp || progress.step() == record.step()
                    : input.absentMillis().containsKey(each.getKey())) {
                shortfall.merge(application, 1, Integer::sum);
                if (hasGivenUp || !progress.cause().isOrderlyStop()) missing.add(each.getKey());
            } else if (!progress.dropped() && isSuccessor(progress.placement()))
                shortfall.merge(application, -1, Integer::sum);
        }
        return missing.stream()
                .filter(each -> shortfall.getOrDefault(each.application(), 0) > 0)
                .findFirst();
    }

    /** An instance that has stopped and returned replaces only itself. */
    private static boolean isSuccessor(TargetPlacement placement) {
        return !placement.isOriginal()
                && placement.place() != TargetPlacement.TESTED
                && placement.place() != TargetPlacement.LAST
                && placement.canaryStops() + placement.otherStops() == 0;
    }
}
