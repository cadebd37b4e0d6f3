package dev.attune.rollout.coordinate;

import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.CohortOrder;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.PhaseDirectives;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetCause;
import dev.attune.rollout.record.TargetPlacement;
import dev.attune.rollout.rules.FleetRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Keeps a stage supplied with canaries while instances stop, abstain and connect. It sees one rollout at one moment. */
final class CanaryReplacement {
    // The cohort's bound moves by one to close a vacancy, and must not reach the next position that way.
    private static final long PLACE_SPACING = 1 << 20;
    // A large stage tolerates the loss of a tenth of its canaries. Otherwise an autoscaler would keep it from ever
    // ending.
    private static final int TOLERATED_SHARE = 10;
    // The number of canaries that may stop or abstain by chance, however small the stage is.
    private static final int COINCIDENCES = 3;

    private final Rollout rollout;
    private final RolloutRecord record;
    private final Strategy.Progressive plan;
    private final CoordinatorInput input;

    CanaryReplacement(Rollout rollout, Strategy.Progressive plan, CoordinatorInput input) {
        this.rollout = rollout;
        this.record = rollout.record();
        this.plan = plan;
        this.input = input;
    }

    /** Returns the next step of a replacement; empty if the stage has the canaries that it can get. */
    Optional<Transition> step() {
        if (isCrashLoop())
            return Optional.of(Moves.switchFiles(rollout, StepCause.CRASH_LOOP.encode(), input.nowMillis()));
        if (!rollout.isFleetChanging() && !new RestartSequence(rollout, input).waitsForStart())
            return deferAbstainers();
        return enrolNewcomers().or(this::restartStage).or(this::deferAbstainers);
    }

    /**
     * Returns whether a canary has died without the release, no target runs, and processes with other ids start. Each reads its values before a cohort
     * could name it, so only the switch can reach it. A stage that asks for time or a verdict is never skipped.
     */
    private boolean isCrashLoop() {
        RestartPlan restarts = record.plan().restarts();
        if (record.paused()
                || !restarts.isRequested()
                || rollout.targets().keySet().containsAll(input.concerned())
                || plan.stages().stream().anyMatch(each -> each.judged() || each.minimumMillis() > 0)) return false;
        long deadMillis = Math.min(record.plan().lostAfterMillis(), restarts.timeoutMillis() / 2);
        boolean canaryDied = false;
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            InstanceProgress progress = each.getValue().progress();
            if (progress.mayRunRelease() || progress.placement().canaryStops() > 0) return false;
            if (progress.dropped()) continue;
            long absentMillis = input.absentMillis().getOrDefault(each.getKey(), -1L);
            if (rollout.isCanary(each.getKey())) {
                if (absentMillis < deadMillis || !progress.mayBeStarting()) return false;
                canaryDied = true;
            } else if (absentMillis < 0 && !progress.mayBeStarting()) return false;
        }
        return canaryDied;
    }

    /**
     * Returns the transition that places one target of each application next in line, if the cohort of a stage would leave out an application.
     * A protected write also prefers a target that has started, then one that has work, and then one that it has not tested.
     */
    Optional<Transition> chooseCanaries(int stage) {
        if (stage >= plan.stages().size()) return Optional.empty();
        long next = record.at().bound() + TargetPlacement.PROMOTION_GAP;
        Comparator<Map.Entry<InstanceRef, Target>> preference = Comparator.comparing(
                        (Map.Entry<InstanceRef, Target> each) -> findPlace(each) > next)
                .thenComparing(each -> each.getValue().progress().cause() == TargetCause.STARTING)
                .thenComparing(each -> !input.busy().contains(each.getKey()))
                .thenComparing(each -> findPlace(each) == TargetPlacement.TESTED)
                .thenComparingLong(this::findPlace);
        Map<String, Map.Entry<InstanceRef, Target>> first = new TreeMap<>();
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet())
            if (!each.getValue().progress().state().isRefusal() && findPlace(each) != TargetPlacement.LAST)
                first.merge(each.getKey().application(), each, BinaryOperator.minBy(preference));
        if (first.size() < 2 && record.kind() != RolloutKind.PROTECTED_WRITE) return Optional.empty();
        long wanted = StageCohort.of(rollout, plan, stage).bound();
        if (first.values().stream().allMatch(each -> findPlace(each) <= wanted)) return Optional.empty();
        return Moves.mark(first.values().stream()
                .filter(each -> findPlace(each) > next)
                .map(each -> {
                    InstanceProgress progress = each.getValue().progress();
                    return new InstanceChange(
                            each.getKey(),
                            progress.withPlacement(progress.placement().withPlace(next)),
                            each.getValue().revision());
                })
                .toList());
    }

    private long findPlace(Map.Entry<InstanceRef, Target> target) {
        return CohortOrder.of(record, target.getKey(), target.getValue().progress());
    }

    /**
     * Adds the instances that have connected since the rollout began as targets. They are the last to become canaries.
     */
    Optional<Transition> enrolNewcomers() {
        if (input.concerned().isEmpty()) return Optional.empty();
        long place = Math.max(0, record.at().bound());
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            long taken = CohortOrder.of(record, each.getKey(), each.getValue().progress());
            if (taken != TargetPlacement.LAST) place = Math.max(place, taken);
        }
        List<InstanceChange> changes = new ArrayList<>();
        for (InstanceRef each : input.concerned()) {
            Target known = rollout.targets().get(each);
            if (known != null && !mayReturn(each, known.progress())) continue;
            place += PLACE_SPACING;
            TargetPlacement history =
                    known == null ? TargetPlacement.INITIAL : known.progress().placement();
            InstanceProgress offered = new InstanceProgress(InstanceState.OFFERED, "", record.step(), input.nowMillis())
                    .withPlacement(history.place() == TargetPlacement.TESTED ? history : history.withPlace(place));
            changes.add(new InstanceChange(each, offered, known == null ? 0 : known.revision()));
        }
        return Moves.mark(changes);
    }

    /** An instance that the files still name as a canary has the release, so it cannot be part of the baseline. */
    private boolean mayReturn(InstanceRef instance, InstanceProgress progress) {
        return FleetRules.mayReturn(progress)
                && !FleetRules.isVacancy(record, progress)
                && !input.absentMillis().containsKey(instance);
    }

    /** Starts the stage again if too many of its canaries are gone, so that its time and its guards cover their replacements. */
    private Optional<Transition> restartStage() {
        int stage = record.at().stage();
        StageCohort present = StageCohort.remaining(rollout);
        StageCohort wanted = StageCohort.of(rollout, plan, stage);
        int size = wanted.members().size();
        long vacancies = StageCohort.countVacancies(rollout);
        boolean vacated = vacancies * TOLERATED_SHARE > present.members().size() + vacancies;
        if (record.paused()) return vacated ? Optional.of(pause(present, record.reason())) : Optional.empty();
        if (vacated
                && (doOnlyCanariesEndThemselves()
                        || areStopsSuspicious(present.members().size() + vacancies, vacancies))) {
            String why = "canaries keep shutting down while the other instances do not; the release may be the cause";
            return Optional.of(
                    plan.undecided() == Strategy.Progressive.Undecided.PAUSE
                            ? pause(present, why)
                            : Moves.back(rollout, StopCause.FAILURE, why, input.nowMillis()));
        }
        Optional<Transition> promotion = chooseCanaries(stage);
        if (promotion.isPresent()) return dropAbsent().or(() -> promotion);
        boolean addsApplication = wanted.countApplications() > present.countApplications();
        if (!vacated && !addsApplication && (size - present.members().size()) * TOLERATED_SHARE <= size)
            return Optional.empty();
        String why = size == 0
                ? "the stage waits for an instance to connect"
                : "the stage started again with other canaries";
        return dropAbsent().or(() -> Optional.of(Moves.assignCohort(rollout, stage, wanted, why, input.nowMillis())));
    }

    /** Pauses the stage and removes the dropped canaries from its cohort, without replacing them. */
    private Transition pause(StageCohort present, String why) {
        Transition.Move move = Moves.assignCohort(rollout, record.at().stage(), present, why, input.nowMillis());
        RolloutRecord next = move.next();
        return new Transition.Move(
                new RolloutRecord(next.number(), next.plan(), next.at(), true, why, next.targets(), next.times()),
                move.pointers(),
                move.exact());
    }

    /**
     * A deployment stops canaries and other instances alike. If canaries stop more than twice as often as their share explains,
     * replacing them would take the release through the fleet one instance at a time.
     */
    private boolean areStopsSuspicious(long canaries, long vacancies) {
        long canaryStops = 0;
        long otherStops = 0;
        for (Target each : rollout.targets().values()) {
            canaryStops += each.progress().placement().canaryStops();
            otherStops += each.progress().placement().otherStops();
        }
        long others = Math.max(1, rollout.listRemaining().size() + vacancies - canaries);
        return canaryStops > COINCIDENCES + 2 * (otherStops + 1) * canaries / others;
    }

    /**
     * A process that gives up because of a value looks like a job that has finished, but jobs also finish without the release. Only the cause of a
     * target's latest stop is stored, so the earlier stops of one that has returned count too.
     */
    private boolean doOnlyCanariesEndThemselves() {
        List<InstanceProgress> suspects = rollout.targets().values().stream()
                .map(Target::progress)
                .filter(each -> !each.dropped() || each.cause() == TargetCause.ENDED_ITSELF)
                .toList();
        return suspects.stream().anyMatch(each -> FleetRules.isVacancy(record, each))
                && suspects.stream()
                                .mapToInt(each -> each.placement().canaryStops())
                                .sum()
                        >= 2
                && suspects.stream().allMatch(each -> each.placement().otherStops() == 0);
    }

    /** Moves abstaining canaries to the end of the rollout, as far as other instances can take their places. */
    private Optional<Transition> deferAbstainers() {
        List<Map.Entry<InstanceRef, Target>> abstaining = rollout.targets().entrySet().stream()
                .filter(each -> each.getValue().progress().abstains()
                        && each.getValue().progress().state() == InstanceState.APPLIED
                        && !each.getValue().progress().restarted())
                .toList();
        if (abstaining.isEmpty() || record.paused()) return Optional.empty();
        int canaries = StageCohort.remaining(rollout).members().size();
        long deferred = rollout.targets().values().stream()
                .map(Target::progress)
                .filter(each -> !each.dropped() && each.placement().place() == TargetPlacement.LAST)
                .count();
        long candidates = rollout.listRemaining().size() - canaries - deferred;
        // If the whole fleet abstains, trying every instance would not help.
        long allowed = Math.min(candidates, Math.max(COINCIDENCES, canaries) - deferred);
        return Moves.mark(abstaining.stream()
                .limit(Math.max(0, allowed))
                .map(each -> defer(each.getKey(), each.getValue()))
                .toList());
    }

    private InstanceChange defer(InstanceRef instance, Target target) {
        InstanceProgress progress = target.progress();
        InstanceProgress next =
                progress.advance(InstanceState.OFFERED, progress.reason(), record.step(), input.nowMillis());
        return new InstanceChange(instance, next, target.revision()).placeLast();
    }

    /** Drops the disconnected targets that do not have the release. Call it before more instances get it, or they would count as lost. */
    Optional<Transition> dropAbsent() {
        List<InstanceChange> changes = new ArrayList<>();
        for (InstanceRef each : input.absentMillis().keySet()) {
            Target target = rollout.targets().get(each);
            if (target == null
                    || target.progress().state().isRefusal()
                    || PhaseDirectives.inCohort(record, each, target.progress())) continue;
            String why = "it was disconnected before it got the release";
            changes.add(new InstanceChange(
                    each, FleetRules.drop(record, each, target.progress(), why, input.nowMillis()), target.revision()));
        }
        return Moves.mark(changes);
    }
}
