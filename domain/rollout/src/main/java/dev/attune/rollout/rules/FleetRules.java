package dev.attune.rollout.rules;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.ClientSentences;
import dev.attune.model.rollout.Directive;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.PhaseDirectives;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.TargetCause;
import dev.attune.rollout.record.TargetPlacement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the behavior of an instance means for a rollout. A timer only limits waiting, and never stands for a response. An instance
 * counts against a release only if the release may have made it worse.
 *
 * <pre>
 * the instance             checked                    atomic               staged
 * rejects or fails         fails the rollout          counts against the   counts against the tolerance
 *                                                     quorum
 * is silent                is left out, but each      counts against the   counts against the tolerance if it has
 *                          application must vote      quorum               the release, and is otherwise dropped
 * stops in an orderly way  is dropped                 is dropped           is dropped; a canary is replaced
 * abstains                 is named, and neither consents nor vetoes       the same; a canary is replaced
 * </pre>
 *
 * A checked undo goes on if half of the instances of each application apply it, because a sick one must not keep harm in place.
 * A restarted instance that fails or stays silent fails every rollout, because the next restart would fail as well, unless a new instance
 * has replaced it. Only a process that started with the release judges a restart, so an instance that dies before its turn is dropped, and
 * one that fails a start with the earlier release keeps its place.
 * A newcomer may run other code, or be broken anyway, so it counts only if it was running and refused the switch, or if its restart fails.
 * An application whose instances have all stopped in an orderly way needs no confirmation, and the result names it.
 * An instance that was broken before the release arrives here as an abstention, and one that only observes is never a target.
 */
public final class FleetRules {
    /** How long a decision waits for instances that may be reconnecting. The SDK pauses for up to five seconds between its attempts. */
    public static final long RECONNECTION_MILLIS = 8_000;

    /** The cause with which a node abstains for a process that started with a release, or that the release does not affect. */
    public static final String NOT_SWITCHED = Answer.NOT_SWITCHED;

    private FleetRules() {}

    /**
     * Returns why the rollout must be aborted or rolled back; empty if it can go on.
     *
     * @param overdue the targets that count as silent although they are not stored as lost yet, with their progress when they are
     */
    public static Optional<String> findFailure(Rollout rollout, Map<InstanceRef, InstanceProgress> overdue) {
        List<String> refused = new ArrayList<>();
        List<String> lost = new ArrayList<>();
        int voters = 0;
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            InstanceProgress progress =
                    overdue.getOrDefault(each.getKey(), each.getValue().progress());
            if (progress.dropped() || progress.abstains()) continue;
            voters++;
            if (!progress.state().isRefusal()) continue;
            String reason = RolloutReasons.describe(each.getKey(), progress);
            if (progress.restarted()) return Optional.of(reason);
            (progress.state() == InstanceState.LOST ? lost : refused).add(reason);
        }
        Strategy strategy = rollout.record().plan().strategy();
        if (isTolerated(strategy, refused.size(), lost.size(), voters)
                || (strategy.byMajority() && FleetTally.of(rollout).mayOutvoteObjections())) return Optional.empty();
        // A rejection explains more than a lost connection.
        return Optional.of(refused.isEmpty() ? lost.get(0) : refused.get(0));
    }

    private static boolean isTolerated(Strategy strategy, int refused, int lost, int voters) {
        return strategy.match(new Strategy.Cases<Boolean>() {
            @Override
            public Boolean checked(Strategy.Checked checked) {
                return refused == 0;
            }

            @Override
            public Boolean atomic(Strategy.Atomic atomic) {
                return atomic.quorum().isReachable(refused + lost, voters);
            }

            @Override
            public Boolean progressive(Strategy.Progressive progressive) {
                return refused <= progressive.tolerance().refusedMax()
                        && lost <= progressive.tolerance().lostMax();
            }

            @Override
            public Boolean immediate(Strategy.Immediate immediate) {
                return true;
            }
        });
    }

    /** Returns the applications without a vote, of which an instance in these states could have given one. An abstention is no vote. */
    public static Set<String> listUnvoted(FleetTally votes, Predicate<Response.State> states) {
        SortedSet<String> applications = votes.listApplications(states);
        applications.removeAll(votes.agreed().keySet());
        return applications;
    }

    /** Returns those of the applications that voted of which no instance has applied the release. Success needs each one's confirmation. */
    public static SortedSet<String> listUnconfirmed(FleetTally reports, Collection<String> voted) {
        SortedSet<String> applications = new TreeSet<>(voted);
        applications.removeAll(reports.agreed().keySet());
        return applications;
    }

    /**
     * Returns the unconfirmed applications of a checked or restarting rollout from which no target's report is expected any more. One whose instance
     * got the release and abstains is not among them, because the result names it, unless a voter has vanished. A process that started with the release proves nothing:
     * it may be the successor of one that died of it, and be about to die too.
     */
    public static SortedSet<String> listLostApplications(Rollout rollout) {
        SortedSet<String> lost = listMissingApplications(rollout);
        lost.removeIf(application -> hasLeft(rollout, application));
        return lost;
    }

    /** Returns the applications that would have to confirm the release if they had not stopped in an orderly way. */
    public static SortedSet<String> listLeftApplications(Rollout rollout) {
        SortedSet<String> left = listMissingApplications(rollout);
        left.removeIf(application -> !hasLeft(rollout, application));
        return left;
    }

    /** Returns the applications that a staged rollout has gone on without, apart from those of {@link #listLeftApplications}. */
    static SortedSet<String> listAbsentApplications(Rollout rollout) {
        SortedSet<String> absent = new TreeSet<>();
        if (!(rollout.record().plan().strategy() instanceof Strategy.Progressive)) return absent;
        rollout.targets().keySet().forEach(each -> absent.add(each.application()));
        rollout.targets().forEach((instance, target) -> {
            if (target.progress().state() != InstanceState.LOST) absent.remove(instance.application());
        });
        absent.removeAll(listLeftApplications(rollout));
        return absent;
    }

    /** One instance that has vanished outweighs any number that have stopped. */
    private static boolean hasLeft(Rollout rollout, String application) {
        List<TargetCause> causes = rollout.targets().entrySet().stream()
                .filter(each -> each.getKey().application().equals(application))
                .map(each -> each.getValue().progress())
                .filter(each -> each.state().isRefusal() && each.cause() != TargetCause.LEFT_AT_START)
                .map(each -> each.cause().isOrderlyStop() ? TargetCause.LEFT : each.cause())
                .distinct()
                .toList();
        return causes.equals(List.of(TargetCause.LEFT)) && !hasVanished(rollout, application);
    }

    private static boolean hasVanished(Rollout rollout, String application) {
        return rollout.record().plan().strategy() instanceof Strategy.Checked checked
                && checked.hasVanished(application);
    }

    private static SortedSet<String> listMissingApplications(Rollout rollout) {
        RolloutRecord record = rollout.record();
        if (record.phase() != Phase.DO_COMMIT) return new TreeSet<>();
        Set<String> voted = new TreeSet<>();
        if (needsStart(rollout))
            rollout.targets().forEach((instance, target) -> {
                if (!target.progress().isNewcomer() || record.cause() == StepCause.CRASH_LOOP)
                    voted.add(instance.application());
            });
        if (record.plan().strategy() instanceof Strategy.Checked checked) voted.addAll(checked.voted());
        // Where the rollout has held the vote, a target that was lost in this step had voted.
        if (record.plan().strategy() instanceof Strategy.Checked checked && !checked.published())
            rollout.targets().forEach((instance, target) -> {
                InstanceProgress progress = target.progress();
                if (progress.state() == InstanceState.LOST && !progress.dropped() && progress.step() == record.step())
                    voted.add(instance.application());
            });
        if (voted.isEmpty()) return new TreeSet<>();
        FleetTally reports = FleetTally.of(rollout);
        SortedSet<String> lost = listUnconfirmed(reports, voted);
        rollout.targets().forEach((instance, target) -> {
            InstanceProgress progress = target.progress();
            if (progress.state().isRefusal() || progress.cause() == TargetCause.NOT_SWITCHED) return;
            boolean abstained = Response.of(record, instance, progress).state() == Response.State.ABSTAINED;
            if (!abstained || !hasVanished(rollout, instance.application())) lost.remove(instance.application());
        });
        return lost;
    }

    /** Returns whether a directive of this rollout is only for processes that switched to the release; see {@link #NOT_SWITCHED}. */
    public static boolean needsSwitch(RolloutPlan plan, InstanceProgress progress, Directive directive) {
        return directive.kind() == Directive.Kind.COMMIT
                && plan.kind() == RolloutKind.PUBLISHED_WRITE
                && !plan.restarts().isRequested()
                && progress.state() == InstanceState.OFFERED;
    }

    /** Returns whether the present phase needs a target to be connected, so that a long absence counts as silence. */
    public static boolean needsConnection(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        if (record.phase() == Phase.STAGE) return PhaseDirectives.mustStayUp(record, instance, progress);
        boolean voting = record.phase() == Phase.CAN_COMMIT || record.phase() == Phase.PRE_COMMIT;
        // Except in a checked rollout, the switch also depends on the instances that have voted.
        if (voting && !(record.plan().strategy() instanceof Strategy.Checked))
            return !progress.state().isRefusal();
        return PhaseDirectives.of(record, instance, progress).isPresent()
                || progress.state() == InstanceState.RESTART_PENDING
                || PhaseDirectives.mustStayUp(record, instance, progress);
    }

    /** Returns the progress of a silent target if it is dropped; empty if it counts against the release. */
    public static Optional<InstanceProgress> excuseSilence(
            Rollout rollout, InstanceRef instance, InstanceProgress progress, String reason, long nowMillis) {
        RolloutRecord record = rollout.record();
        if (record.phase().isUndo() || progress.restarted()) return Optional.empty();
        if (progress.isNewcomer())
            return Optional.of(excuseNewcomer(
                    record, instance, progress.advance(InstanceState.LOST, reason, record.step(), nowMillis)));
        boolean hasRelease = PhaseDirectives.hasRelease(record, instance, progress);
        if (hasRelease && diedBeforeItsTurn(rollout, progress))
            return Optional.of(
                    dropStopped(record, instance, progress, TargetCause.DIED_BEFORE_TURN.encode() + reason, nowMillis));
        return progress.abstains() || (record.plan().strategy() instanceof Strategy.Progressive && !hasRelease)
                ? Optional.of(drop(record, instance, progress, reason, nowMillis))
                : Optional.empty();
    }

    /** Returns the progress of a newcomer whose refusal does not count against the release. The result names it. */
    public static InstanceProgress excuseNewcomer(
            RolloutRecord record, InstanceRef instance, InstanceProgress refusal) {
        return drop(record, instance, refusal, RolloutReasons.describeExcused(refusal), refusal.timeMillis());
    }

    /** Returns whether a target was never seen running before the switch, and does not count as a newcomer yet. */
    public static boolean isUnproven(RolloutRecord record, InstanceProgress progress) {
        if (record.phase() != Phase.DO_COMMIT
                || !progress.mayBeStarting()
                || progress.isNewcomer()
                || progress.state() == InstanceState.APPLIED) return false;
        // A running instance can be last because of a canary rule, but then it was placed before the switch.
        if (progress.placement().place() == TargetPlacement.LAST) return progress.step() == record.step();
        return !progress.placement().isOriginal() || progress.cause() != TargetCause.OTHER;
    }

    /** Returns whether the release has gone to a fleet in a crash loop, and no process has passed the checks of a restart yet. */
    public static boolean lacksCanary(Rollout rollout) {
        return rollout.record().cause() == StepCause.CRASH_LOOP
                && rollout.targets().values().stream()
                        .noneMatch(each -> each.progress().isBackFromRestart());
    }

    private static boolean missedRestart(InstanceProgress progress) {
        return progress.dropped() && progress.cause().isMissedRestart();
    }

    private static boolean diedBeforeItsTurn(Rollout rollout, InstanceProgress progress) {
        if (progress.starts() > 0 || progress.state() == InstanceState.APPLIED) return false;
        if (progress.state() == InstanceState.RESTART_PENDING) return true;
        if (!rollout.record().plan().restarts().isRequested()) return false;
        // It has not asked for a restart, so a live key may have ended it. That must not take one canary after another.
        List<InstanceProgress> all =
                rollout.targets().values().stream().map(Target::progress).toList();
        return rollout.record().phase() == Phase.DO_COMMIT
                || all.stream().anyMatch(InstanceProgress::isBackFromRestart)
                || all.stream().noneMatch(FleetRules::missedRestart);
    }

    /** Returns whether an instance must start to confirm the release, which takes longer than a reconnection. */
    public static boolean needsStart(Rollout rollout) {
        return rollout.record().plan().restarts().isRequested()
                || rollout.targets().values().stream().map(Target::progress).anyMatch(FleetRules::missedRestart);
    }

    /** Returns the progress of a target after an orderly stop; empty if the stop changes nothing. */
    public static Optional<InstanceProgress> afterStop(
            Rollout rollout, InstanceRef instance, InstanceProgress progress, Departure how, long nowMillis) {
        RolloutRecord record = rollout.record();
        boolean finished = progress.state().isRefusal()
                || progress.state() == InstanceState.REVERTED
                || (record.phase() == Phase.DO_COMMIT
                        && progress.state() == InstanceState.APPLIED
                        && !progress.restarted());
        if (finished || (isRestarting(rollout, instance) && !isReloading(record, progress))) return Optional.empty();
        // The stop of a new process must not hide that the release has ended its predecessor, or keeps it from
        // starting.
        boolean enrolledLate = record.phase() == Phase.DO_COMMIT
                && progress.state() == InstanceState.OFFERED
                && progress.step() == record.step();
        boolean starting = progress.starts() > 0 && progress.state() != InstanceState.APPLIED;
        TargetCause cause = TargetCause.LEFT;
        if (how == Departure.ENDED_ITSELF && record.phase() == Phase.STAGE) cause = TargetCause.ENDED_ITSELF;
        if (enrolledLate || starting) cause = TargetCause.LEFT_AT_START;
        return Optional.of(dropStopped(record, instance, progress, cause.encode(), nowMillis));
    }

    /**
     * Returns the progress of an instance that stopped in an orderly way before the rollout of a write could enroll it; empty if that does not matter.
     *
     * @param successor the progress of a later process with the same id; null for none
     */
    public static Optional<InstanceProgress> afterEarlyStop(
            RolloutRecord record, InstanceRef instance, @Nullable InstanceProgress successor, long nowMillis) {
        if (successor != null && successor.cause() != TargetCause.NOT_SWITCHED) return Optional.empty();
        if (record.phase() != Phase.DO_COMMIT
                || !(record.plan().strategy() instanceof Strategy.Checked checked)
                || !checked.voted().contains(instance.application())) return Optional.empty();
        return Optional.of(new InstanceProgress(
                InstanceState.LOST,
                TargetCause.LEFT.encode(),
                record.step(),
                nowMillis,
                false,
                true,
                TargetPlacement.INITIAL));
    }

    /** Returns the progress of a target that has stopped for good. A stage counts the stop, because the release may be its cause. */
    public static InstanceProgress dropStopped(
            RolloutRecord record, InstanceRef instance, InstanceProgress progress, String reason, long nowMillis) {
        InstanceProgress dropped = drop(record, instance, progress, reason, nowMillis);
        if (record.phase() != Phase.STAGE) return dropped;
        boolean canary = PhaseDirectives.inCohort(record, instance, progress);
        return dropped.withPlacement(dropped.placement().withStop(canary));
    }

    /** Returns whether a target is a supervisor in its turn. It stays connected while it reloads or restarts its program. */
    public static boolean isReloading(RolloutRecord record, InstanceProgress progress) {
        return progress.state() == InstanceState.RESTARTING
                && (!record.plan().restarts().isRequested() || ClientSentences.isSupervised(progress.reason()));
    }

    /** Returns whether a canary of a rollout with restarts was not running at the vote, so that it may need a start to respond. */
    public static boolean awaitsStart(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        return record.plan().restarts().isRequested()
                && PhaseDirectives.inCohort(record, instance, progress)
                && (progress.state() == InstanceState.OFFERED
                        || (progress.state() == InstanceState.ACCEPTED && progress.abstains()));
    }

    /** One process is several targets if it subscribes to several applications. */
    private static boolean isRestarting(Rollout rollout, InstanceRef instance) {
        return rollout.targets().entrySet().stream()
                .anyMatch(each -> each.getValue().progress().state() == InstanceState.RESTARTING
                        && each.getKey().id().equals(instance.id()));
    }

    /** Returns the progress of a target that the rollout goes on without. */
    public static InstanceProgress drop(
            RolloutRecord record, InstanceRef instance, InstanceProgress progress, String reason, long nowMillis) {
        TargetPlacement placement = PhaseDirectives.inCohort(record, instance, progress)
                ? progress.placement().withPlace(record.at().bound())
                : progress.placement();
        return new InstanceProgress(InstanceState.LOST, reason, record.step(), nowMillis, false, true, placement);
    }

    /**
     * Returns whether the files still name a dropped target as a canary. A dropped canary takes the cohort's bound as
     * its position, and the bound moves when the cohort is next written.
     */
    public static boolean isVacancy(RolloutRecord record, InstanceProgress progress) {
        return progress.dropped()
                && record.at().bound() >= 0
                && progress.placement().place() == record.at().bound();
    }

    /** Returns whether a connected instance can become a target again. A process that hangs in its shutdown is still connected. */
    public static boolean mayReturn(InstanceProgress progress) {
        return progress.dropped() && progress.cause() != TargetCause.STALLED;
    }
}
