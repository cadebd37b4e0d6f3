package dev.attune.health.bake;

import dev.attune.health.compare.Harm;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import java.util.List;
import java.util.function.Function;

/** Decides whether harm has ended. That needs no reference, so a new leader can end what an earlier one has found. */
final class RecoveryRule {
    private static final int STEPS_MIN = 6;
    private static final int REQUESTS_MIN = 5;
    private static final double FAILING_MARGIN = 0.05;
    private static final double SHARE_MARGIN = 0.25;
    private static final double SLOWER_FACTOR = 2;
    private static final double SLOWER_SECONDS = 0.01;

    private RecoveryRule() {}

    /** Returns whether the newest of these steps show a recovery. The absence of data is none, unless the harmed instances have left. */
    static boolean hasRecovered(Harm harm, List<Period> steps, TrafficLog log) {
        if (harm.symptom() == Symptom.NEW_ERROR)
            return steps.size() >= HarmRule.LASTING_STEPS
                    && log.isReporting()
                    && log.errors().findLastStep(harm.subject()) < log.step() - HarmRule.LASTING_STEPS;
        if (harm.symptom() == Symptom.UNREADY)
            return steps.size() >= STEPS_MIN
                    && Period.sumNewest(steps, STEPS_MIN).measureUnready() < HarmRule.UNREADY_SHARE;
        if (harm.instances().isEmpty())
            return isWell(harm, steps, each -> each.select(harm.kind()).get(harm.subject()))
                    || isNoLongerCalled(harm, steps);
        return harm.instances().stream()
                .allMatch(name -> hasLeft(name, steps)
                        || isWell(
                                harm,
                                steps,
                                each -> each.select(harm.kind()).instances().get(name)));
    }

    /** Returns whether the steps from one on show most of the harm. Instances take their time to start and to get ready, so that never counts. */
    static boolean lasts(Harm harm, TrafficLog log, long first) {
        Period period = Period.sum(log.readSince(first)).select(harm.kind());
        Work now = harm.instances().isEmpty()
                ? period.get(harm.subject())
                : period.limitTo(harm.instances()).total();
        double half = (harm.before() + harm.after()) / 2;
        return switch (harm.symptom()) {
            case FAILS, REJECTS, ABANDONED, REDIRECTS ->
                now.all() >= REQUESTS_MIN && harm.symptom().measureShare(now) > half;
            case SLOWS -> now.timed() >= REQUESTS_MIN && now.meanSeconds() > half;
            case SILENT -> period.isHeard() && now.all() == 0 && harm.before() >= HarmRule.SILENCED_REQUESTS_MIN;
            case NEW_ERROR -> log.errors().findLastStep(harm.subject()) >= first;
            default -> false;
        };
    }

    /** Returns whether the last minute shows any symptom. A slow dependency that begins to time out has not recovered. */
    static boolean showsSymptom(Reference reference, List<Period> steps) {
        Period now = Period.sumNewest(steps, STEPS_MIN);
        boolean mostFail = now.total().all() >= REQUESTS_MIN
                && 2 * (now.total().errors() + now.total().abandoned())
                        > now.total().all();
        return (mostFail && !reference.covers(Period.ALL))
                || new HarmRule(reference, steps).showsSymptom(now)
                || new HarmRule(reference, steps)
                        .findOnOtherWork()
                        .filter(each -> each.harm().kind().isOwn())
                        .isPresent();
    }

    /** Calls to a wrong address never succeed. They end with the value. */
    private static boolean isNoLongerCalled(Harm harm, List<Period> steps) {
        Period now = Period.sumNewest(steps, HarmRule.LASTING_STEPS);
        return !harm.kind().isOwn()
                && now.steps() == HarmRule.LASTING_STEPS
                && now.isHeard()
                && now.select(harm.kind()).get(harm.subject()).all() == 0;
    }

    private static boolean hasLeft(String instance, List<Period> steps) {
        List<Period> newest = Period.takeNewest(steps, HarmRule.LASTING_STEPS);
        return newest.size() == HarmRule.LASTING_STEPS
                && newest.stream().anyMatch(Period::isHeard)
                && newest.stream().noneMatch(each -> each.instances().contains(instance));
    }

    private static boolean isWell(Harm harm, List<Period> steps, Function<Period, Work> subject) {
        Work now = Work.NONE;
        for (int length = 1; length <= steps.size(); length++) {
            now = now.plus(subject.apply(steps.get(steps.size() - length)));
            if (length >= STEPS_MIN && now.all() >= REQUESTS_MIN) return isWell(harm, now);
        }
        return false;
    }

    private static boolean isWell(Harm harm, Work now) {
        Symptom symptom = harm.symptom();
        boolean serves = now.served() > 0;
        return switch (symptom) {
            case FAILS -> serves && symptom.measureShare(now) < harm.before() + FAILING_MARGIN;
            case ABANDONED -> serves && symptom.measureShare(now) < harm.before() + SHARE_MARGIN / 2;
            case REJECTS, REDIRECTS -> serves && symptom.measureShare(now) < harm.before() + SHARE_MARGIN;
            case SLOWS -> now.meanSeconds() < Math.max(SLOWER_FACTOR * harm.before(), harm.before() + SLOWER_SECONDS);
            case DIES, UNREADY, SILENT, NEW_ERROR, MULTIPLIES, GUARD ->
                2 * (now.errors() + now.abandoned()) < now.all();
        };
    }
}
