package dev.attune.health.bake;

import dev.attune.health.compare.Harm;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import java.util.Comparator;
import java.util.List;

/** Tells the harm of one instance from that of its application. */
final class HarmSpread {
    private static final double WORST_SHARE_MIN = 0.75;
    private static final double MOVING_SHARE_MIN = 0.85;
    private static final int PART_STEPS = 2;
    private static final double RATE_FACTOR_MIN = 4;
    private static final int OTHER_REQUESTS_MIN = 5;

    private HarmSpread() {}

    /** @param amount the bad responses or the seconds beyond the usual ones */
    private record Excess(double amount, double requests) {}

    /** Returns whether one instance accounts for the harm, while others do their work as usual. */
    static boolean isConfined(Harm harm, Period ofAllKinds, Period usualOfAllKinds) {
        Period now = ofAllKinds.select(harm.kind());
        Period usual = usualOfAllKinds.select(harm.kind());
        if (harm.symptom() == Symptom.UNREADY) return harm.after() == 1 && harm.count() > 1;
        List<Excess> all = measureEach(harm.symptom(), now, usual);
        Excess worst =
                all.stream().max(Comparator.comparingDouble(Excess::amount)).orElse(new Excess(0, 0));
        double amount = all.stream().mapToDouble(Excess::amount).sum();
        double otherRequests = all.stream().mapToDouble(Excess::requests).sum() - worst.requests;
        // Instances have no routes, so the failures of a small one can be lost among the usual errors.
        double ofRoute = harm.subject().isEmpty() ? 0 : harm.symptom().count(now.get(harm.subject()));
        return 2 * worst.amount > ofRoute
                && worst.amount > WORST_SHARE_MIN * amount
                && otherRequests >= OTHER_REQUESTS_MIN
                && worst.amount / worst.requests > RATE_FACTOR_MIN * (amount - worst.amount) / otherRequests;
    }

    /** Returns whether one instance at a time accounts for the harm of the last two minutes, as the canaries of two tests do. */
    static boolean movesAlone(Harm harm, List<Period> steps, Reference reference) {
        List<Period> recent = Period.takeNewest(steps, HarmRule.LASTING_STEPS);
        if (isConfined(harm, Period.sum(recent), reference.usual())) return true;
        int length = Math.max(PART_STEPS, reference.stepsPerReport());
        double ofWorst = 0;
        double ofAll = 0;
        for (int end = recent.size(); end > 0; end -= length) {
            Period part = Period.sumNewest(recent.subList(0, end), length).select(harm.kind());
            if (part.countServing() < 2) continue;
            List<Excess> each =
                    measureEach(harm.symptom(), part, reference.usual().select(harm.kind()));
            ofWorst += each.stream().mapToDouble(Excess::amount).max().orElse(0);
            ofAll += each.stream().mapToDouble(Excess::amount).sum();
        }
        return ofWorst > MOVING_SHARE_MIN * ofAll;
    }

    private static List<Excess> measureEach(Symptom symptom, Period now, Period usual) {
        return now.instances().names().stream()
                .map(each -> measure(
                        symptom, now.instances().get(each), usual.instances().get(each), usual.total()))
                .toList();
    }

    private static Excess measure(Symptom symptom, Work now, Work own, Work ofAll) {
        Work usual = own.timed() >= HarmRule.REQUESTS_MIN ? own : ofAll;
        double amount = symptom == Symptom.SLOWS
                ? now.seconds() - now.timed() * usual.meanSeconds()
                : symptom.count(now) - now.all() * symptom.measureShare(usual);
        return new Excess(amount > 0 ? amount : 0, now.all());
    }
}
