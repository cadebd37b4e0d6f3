package dev.attune.health.flags;

import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.flags.VariantVerdict.Result;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkOutcome;
import dev.attune.model.flags.UserSample.Tally;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Compares the users of one variant with those of the others. Users were assigned at random, and their requests were not, so each user counts once.
 * The harm must be large for the typical user, and the {@link Comparison} must find that too many users have it for chance.
 *
 * <p>Each instance reports the users with the lowest hashes. All instances thus choose the same ones, and their reports add up to a
 * random sample. A series for each user would have no limit.
 */
final class VariantJudge {
    private static final int USERS_MIN = 20;
    private static final double FAILURE_FACTOR = 2;
    private static final double FAILURE_RISE = 0.01;
    private static final double SLOWNESS_FACTOR = 3;
    private static final double SLOWNESS_SECONDS = 0.1;
    // Users differ in their routes. With a smaller rise, the median could flip between a fast and a slow one.
    private static final double SLOW_USERS_RISE = 0.25;

    private final Collection<Tally> own;
    private final Collection<Tally> others;

    private VariantJudge(Collection<Tally> own, Collection<Tally> others) {
        this.own = own;
        this.others = others;
    }

    /** Judges the work of each user of a variant against that of each user of the other variants. */
    static VariantVerdict judge(Collection<Tally> own, Collection<Tally> others) {
        VariantJudge judge = new VariantJudge(own, others);
        boolean hasEnough = Math.min(own.size(), others.size()) >= USERS_MIN;
        int failing = (int) own.stream().filter(each -> each.failures() > 0).count();
        return judge.findFailures()
                .or(judge::findSlowness)
                .map(harm -> new VariantVerdict(Result.WORSE, own.size(), failing, harm))
                .orElseGet(() -> new VariantVerdict(
                        hasEnough ? Result.NO_HARM_SEEN : Result.TOO_FEW_USERS, own.size(), failing, ""));
    }

    private Optional<String> findFailures() {
        double share = averageFailures(own);
        double usual = averageFailures(others);
        if (!(share >= FAILURE_FACTOR * usual + FAILURE_RISE)) return Optional.empty();
        return compare(user -> user.failureShare() > FAILURE_FACTOR * usual)
                .map(found -> describeUsers(found) + " had failures, in " + Harm.formatShare(share)
                        + " of the work of an average user (other variants: " + Harm.formatShare(usual) + ")");
    }

    private Optional<String> findSlowness() {
        double usual = findMedianSeconds(others);
        double limit = Math.max(SLOWNESS_FACTOR * usual, usual + SLOWNESS_SECONDS);
        return compare(user -> user.meanSeconds() > limit)
                .filter(found -> found.after() - found.before() >= SLOW_USERS_RISE)
                .map(found -> describeUsers(found) + " waited more than " + Harm.formatDuration(limit)
                        + " on average (other variants: " + Harm.formatShare(found.before()) + " of the users, and "
                        + Harm.formatDuration(usual) + " is typical)");
    }

    private static String describeUsers(Harm found) {
        return Math.round(found.after() * found.count()) + " of its " + found.count() + " users";
    }

    private static double averageFailures(Collection<Tally> users) {
        return users.stream().mapToDouble(Tally::failureShare).average().orElse(Double.NaN);
    }

    private static double findMedianSeconds(Collection<Tally> users) {
        double[] sorted = users.stream()
                .mapToDouble(Tally::meanSeconds)
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        return sorted.length == 0 ? Double.NaN : sorted[sorted.length / 2];
    }

    /** Counts each user as one piece of work, which fails if the user is affected. */
    private Optional<Harm> compare(Predicate<Tally> isAffected) {
        Period reference = count(others, isAffected);
        return Comparison.findClearest(
                Observed.beside(List.of(), List.of(count(own, isAffected)), List.of(reference)),
                new Reference(0, reference, reference, 1, 1, false, false),
                Thresholds.VARIANT);
    }

    private static Period count(Collection<Tally> users, Predicate<Tally> isAffected) {
        double affected = (double) users.stream().filter(isAffected).count();
        Work work =
                Work.of(WorkOutcome.FAILED, affected, 0).plus(Work.of(WorkOutcome.DONE, users.size() - affected, 0));
        return Period.ofStep(1, work, Map.of());
    }
}
