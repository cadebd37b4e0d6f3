package dev.attune.health.guards;

import dev.attune.health.verdict.StageVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.WorkProgress;
import dev.attune.model.rollout.Judgement;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the canaries report about themselves.
 *
 * @param unready the canaries that were ready before the stage and are not, if they are at least half of all
 * @param isLasting whether they have been unready for 30 seconds
 * @param isShared whether most other instances are unready too
 * @param isIdle whether requests that the canaries lack have just not arrived
 * @param otherWork how their work other than requests ends
 */
public record CanaryCondition(
        List<String> unready, boolean isLasting, boolean isShared, boolean isIdle, OtherWorkGuard otherWork) {
    /** That of instances which report nothing about themselves. */
    public static final CanaryCondition UNKNOWN =
            new CanaryCondition(List.of(), false, false, false, OtherWorkGuard.NONE);

    private static final int STEPS = 3;

    /**
     * Reads the last steps of a stage.
     *
     * @param before the time before the stage
     * @param changedStep when the canaries got the release
     */
    public static CanaryCondition read(
            TrafficLog log, Reference before, Collection<String> canaries, long changedStep) {
        OtherWorkGuard otherWork = OtherWorkGuard.read(log, before, canaries, changedStep);
        int length = Math.max(STEPS, before.stepsPerReport() + 1);
        List<Period> steps =
                Period.takeNewest(log.readRecent(), (int) Math.max(0, Math.min(length, log.step() - changedStep - 1)));
        Period all = Period.sum(steps);
        Period own = all.limitTo(canaries);
        Set<String> earlier = new TreeSet<>(before.latest().listUnready());
        List<String> unready = own.states().names().stream()
                .filter(each -> own.states().get(each).unready() > 0 && !earlier.contains(each))
                .toList();
        if (unready.isEmpty() || 2 * unready.size() < canaries.size())
            return new CanaryCondition(List.of(), false, false, isIdle(all, own, before, canaries), otherWork);

        long lasting = unready.stream()
                .map(own.states()::get)
                .filter(each -> each.unready() == each.readinessReports() && each.unready() > 1)
                .count();
        int others = all.countWithReadiness() - own.countWithReadiness();
        long unreadyOthers = all.states().names().stream()
                .filter(each ->
                        !canaries.contains(each) && all.states().get(each).unready() > 0)
                .count();
        return new CanaryCondition(
                unready,
                steps.size() == length && 2 * lasting >= canaries.size(),
                2 * unreadyOthers > others,
                false,
                otherWork);
    }

    /** If the others have taken over the requests of a canary whose readiness is unknown, a load balancer may have removed it. */
    private static boolean isIdle(Period all, Period own, Reference before, Collection<String> canaries) {
        Reference usual = before.limitTo(each -> each.limitTo(canaries));
        if (usual.readProgress(own) != WorkProgress.IDLE) return false;
        if (own.countWithReadiness() > 0) return own.listUnready().isEmpty();
        double lostByAll = measureRate(before.usual()) - measureRate(all);
        return 2 * lostByAll > measureRate(usual.usual()) - measureRate(own);
    }

    private static double measureRate(Period period) {
        return period.total().all() / period.steps();
    }

    /** Returns a review that counts the canaries' readiness. */
    StageReview applyTo(StageReview review) {
        StageVerdict stage = review.stage();
        if (unready.isEmpty() || stage.verdict().rollsBack()) return review;
        String reason = "readiness: "
                + (unready.size() == 1 ? unready.get(0) + " is" : unready.size() + " canaries are") + " not ready";
        if (isLasting && !isShared)
            return new StageReview(stage.atLeast(Verdict.FAST_FAIL, reason), Judgement.WAITING, review.charts());
        if (stage.verdict().compareTo(Verdict.INCONCLUSIVE) > 0 || review.concern() != Judgement.WAITING) return review;
        return new StageReview(
                new StageVerdict(
                        Verdict.INCONCLUSIVE,
                        reason + (isShared ? ", like most other instances" : ", but this is not certain yet"),
                        stage.tiles()),
                isShared && isLasting ? Judgement.HELD : Judgement.WAITING,
                review.charts());
    }
}
