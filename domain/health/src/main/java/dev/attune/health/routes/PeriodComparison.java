package dev.attune.health.routes;

import dev.attune.health.routes.RouteFinding.Figures;
import dev.attune.health.work.Period;
import dev.attune.health.work.Slowdown;
import dev.attune.health.work.Symptom;
import java.util.Comparator;
import java.util.List;

/**
 * Compares the traffic of a group in one period with a reference.
 *
 * <p>Error responses count only if they replace successes: a scanner adds 404s, but takes nothing away. A filter such as Spring Security
 * responds before a route is matched, so there the successes of a route vanish while unmatched responses rise.
 */
final class PeriodComparison {
    /** From this score on, a stage waits for more data. */
    static final double SUSPICIOUS = 2.5;

    /** Chance reaches this score in three of a million comparisons, which leaves room for many routes and repeated checks. */
    static final double PROVEN = 4.5;

    private static final int ROUTES_MAX = 100;
    private static final double HALF = 0.5;

    /** By this share, the load of an instance can differ from the expected one for no reason. */
    private static final double LOAD_ERROR = 0.2;

    private static final double VANISHED_ROUTE = 0.2;
    private static final double VANISHED_ALL = 0.1;

    /** Without a baseline, a smaller route that falls silent is more likely a client that has finished. */
    private static final double MAIN_ROUTE_SHARE = 0.2;

    /** Two counts that are within this factor may be the same requests. */
    private static final double SIMILAR = 3;

    private final Period own;
    private final Period other;
    private final Period earlier;
    private final double scale;
    private final double earlierScale;
    private final boolean hasBaseline;

    /**
     * @param earlier a second reference: what the group already did then is no finding
     * @param scale the group's expected requests per request of {@code other}
     * @param earlierScale the same for {@code earlier}; not finite if that is unknown
     */
    private PeriodComparison(
            Period own, Period other, Period earlier, double scale, double earlierScale, boolean hasBaseline) {
        boolean byRoute = own.knowsOperations() && other.knowsOperations();
        this.own = byRoute ? own : own.withoutOperations();
        this.other = byRoute ? other : other.withoutOperations();
        this.earlier = byRoute ? earlier : earlier.withoutOperations();
        this.scale = scale;
        this.earlierScale = earlierScale;
        this.hasBaseline = hasBaseline;
    }

    /** @param weight the usual load of a canary, relative to an instance of the baseline */
    static PeriodComparison withBaseline(Period canaries, Period baseline, Period canariesBefore, double weight) {
        double scale = weight * canaries.exposure() / baseline.exposure();
        double earlierScale =
                scale * baseline.total().done() / canariesBefore.total().done();
        return new PeriodComparison(canaries, baseline, canariesBefore, scale, earlierScale, true);
    }

    static PeriodComparison withHistory(Period group, TrafficHistory before) {
        return new PeriodComparison(
                group,
                before.usual(),
                before.latest(),
                estimateScale(group, before.usual()),
                estimateScale(group, before.latest()),
                false);
    }

    /** Fewer requests show that the load fell, but only more successes show that it rose. */
    private static double estimateScale(Period now, Period then) {
        double requests = now.total().all() / then.total().all();
        double successes = now.total().done() / Math.max(1, then.total().done());
        return Math.min(requests, Math.max(successes, now.exposure() / then.exposure()));
    }

    List<String> listRoutes() {
        return other.operations().names().stream()
                .filter(each -> other.get(each).served() > 0)
                .sorted(Comparator.comparingDouble(each -> -other.get(each).served()))
                .limit(ROUTES_MAX)
                .toList();
    }

    boolean lacksSuccess(String route) {
        return countSuccesses(own, route) == 0;
    }

    Figures compare(Symptom symptom, String route, RouteMargins margins) {
        RouteMargins.Margin margin = margins.of(route);
        Figures found = switch (symptom) {
            case FAILS -> compareFailures(route, margin.share());
            case REJECTS, ABANDONED -> findReplaced(symptom, route, margin.share());
            case REDIRECTS -> findReplaced(symptom, route, route.equals(Period.ALL) ? HALF / 2 : HALF);
            case SILENT -> findVanished(route);
            case SLOWS -> compareDurations(route, margin);
            case DIES, UNREADY, NEW_ERROR, MULTIPLIES -> Figures.NONE;
        };
        return found.score() > 0 ? found : Figures.NONE;
    }

    /** Returns whether a route has several 5xx responses, which are most of the canaries', while it has none on the baseline. */
    boolean failsAlone(String route) {
        return hasBaseline
                && other.get(route).errors() == 0
                && countExcess(Symptom.FAILS, route)
                        > Math.max(1, HALF * own.total().errors());
    }

    /** Stray errors would spread over the routes. So a few on one route justify a wait, until they are well within the margin. */
    private Figures compareFailures(String route, double margin) {
        Figures found = compareShares(Symptom.FAILS, route, margin);
        if (found.score() >= SUSPICIOUS || !failsAlone(route)) return found;
        Figures near = compareShares(Symptom.FAILS, route, HALF * margin);
        return near.score() > 0 ? near.withScore(SUSPICIOUS) : found;
    }

    private Figures compareShares(Symptom symptom, String route, double margin) {
        double all = own.get(route).all();
        double excess = countExcess(symptom, route);
        if (!(excess > margin * all)) return Figures.NONE;
        double reference = other.get(route).all();
        double events = symptom.count(own.get(route));
        double usual = (events - excess) / all * reference;
        // A share has two sides: more errors, and fewer other responses.
        double score = StrictMath.hypot(
                score(events, usual, all / reference), score(reference - usual, all - events, reference / all));
        double actual = countSuccesses(own, route);
        return new Figures(score, actual, actual + excess, actual + excess - margin * all);
    }

    /** Returns how many more responses show a symptom than the worse of both references explains. */
    private double countExcess(Symptom symptom, String route) {
        double usual = Math.max(
                symptom.count(other.get(route)) / other.get(route).all(),
                symptom.count(earlier.get(route))
                        / Math.max(1, earlier.get(route).all()));
        return symptom.count(own.get(route)) - usual * own.get(route).all();
    }

    private Figures findReplaced(Symptom symptom, String route, double margin) {
        Figures shares = compareShares(symptom, route, margin);
        if (!(shares.score() > 0)) return findFiltered(symptom, route);
        if (symptom == Symptom.REDIRECTS && route.equals(Period.ALL) && lostMostWork()) return shares;
        double excess = countExcess(symptom, route);
        double expected = expectSuccesses(route);
        double lost = expected - shares.actual();
        boolean unmatched = route.equals(Period.ALL) && countUnmatchedExcess(symptom) > HALF * excess;
        double error = SUSPICIOUS * StrictMath.sqrt(expected * (1 + scale)) + (unmatched ? 0 : LOAD_ERROR * expected);
        boolean onlyAdded = lost < Math.min(excess - error, HALF * Math.min(excess, expected));
        if (onlyAdded) return Figures.NONE;
        return unmatched
                ? shares.withScore(Math.min(shares.score(), Math.max(SUSPICIOUS, scoreLoss(shares.actual(), expected))))
                : shares;
    }

    /** Clients that follow a redirect get a login page. Without routes, only its short duration tells it from the successes that it replaces. */
    private boolean lostMostWork() {
        return own.total().seconds() < HALF * scale * other.total().seconds();
    }

    private Figures findFiltered(Symptom symptom, String route) {
        double expected = expectSuccesses(route);
        double actual = countSuccesses(own, route);
        if (!(actual < HALF * expected)) return Figures.NONE;
        double lost = expected - actual;
        double excess = countUnmatchedExcess(symptom);
        if (!(excess > lost / SIMILAR)) return Figures.NONE;
        double unmatched = countUnmatched(symptom, own);
        double rise = score(unmatched, (unmatched - excess) / scale, scale);
        double loss = scoreLoss(actual, (1 - LOAD_ERROR) * expected);
        // A rise of the same size supports the loss. A far larger one may be a scanner, and would support any route's.
        double score = excess < SIMILAR * lost
                ? Math.min(StrictMath.hypot(loss, rise), 2 * Math.min(loss, rise))
                : Math.min(loss, rise);
        return new Figures(loss < PROVEN - 1 ? Math.min(score, SUSPICIOUS) : score, actual, expected, HALF * expected);
    }

    private double countUnmatchedExcess(Symptom symptom) {
        return countUnmatched(symptom, own) - scale * countUnmatched(symptom, other);
    }

    /** A route that never succeeds is unmatched too, because some libraries report the plain path. */
    private double countUnmatched(Symptom symptom, Period traffic) {
        double count = 0;
        for (String route : traffic.operations().names())
            if (route.equals(Period.UNMATCHED) || other.get(route).served() == 0)
                count += symptom.count(traffic.get(route));
        return count;
    }

    private Figures findVanished(String route) {
        boolean isAll = route.equals(Period.ALL);
        if (!hasBaseline
                && other.get(route).done() < MAIN_ROUTE_SHARE * other.total().all()) return Figures.NONE;
        boolean ignoresLoad = isAll && !hasBaseline;
        double expected = ignoresLoad
                ? Math.min(other.successRate(), earlier.successRate()) * own.exposure()
                : expectSuccesses(route);
        double limit = (isAll ? VANISHED_ALL : VANISHED_ROUTE) * expected;
        double completed = own.get(route).all();
        if (!(completed < limit) || (!isAll && countGained() > HALF * expected)) return Figures.NONE;
        double ratio = HALF * (ignoresLoad ? own.exposure() / other.exposure() : scale);
        return new Figures(
                score(HALF * expected / ratio, completed, 1 / ratio), countSuccesses(own, route), expected, limit);
    }

    /** Returns the successes of routes that the reference hardly serves. Requests move there, as from a login page after a repair. */
    private double countGained() {
        double gained = 0;
        for (String route : own.operations().names()) {
            double count = own.get(route).done();
            if (count > SIMILAR * (1 + expectSuccesses(route))) gained += count;
        }
        return gained;
    }

    private double countSuccesses(Period period, String route) {
        return period.countSuccesses(route, other);
    }

    /** A client may call only some instances, so a group needs no more successes than it plausibly had before. */
    private double expectSuccesses(String route) {
        double expected = scale * countSuccesses(other, route);
        if (!earlier.knowsOperations() && !route.equals(Period.ALL)) return expected;
        double before = countSuccesses(earlier, route);
        double most = earlierScale * (before + 2 * StrictMath.sqrt(before) + 2);
        return most < expected ? most : expected;
    }

    private double scoreLoss(double actual, double expected) {
        return score(expected / scale, actual, 1 / scale);
    }

    private Figures compareDurations(String route, RouteMargins.Margin margin) {
        Slowdown found = Slowdown.measure(route, own, other, hasBaseline ? Period.NONE : earlier);
        double limit = found.limit(margin.factor(), margin.seconds());
        if (!(found.actual() > limit)) return Figures.NONE;
        double error = StrictMath.sqrt(found.variance()) / found.expected();
        // A wait needs only a certain slowdown that is measured beyond the margin.
        double score = Math.max(
                StrictMath.log(found.actual() / limit) / error,
                Math.min(SUSPICIOUS, StrictMath.log(found.factor()) / error - 1));
        return new Figures(
                score, found.actual() / found.count(), found.expected() / found.count(), limit / found.count());
    }

    /** Returns by how many standard deviations a count exceeds {@code ratio} times another: the root of the G statistic, or 0. */
    private static double score(double count, double reference, double ratio) {
        if (!(count > ratio * reference)) return 0;
        double pooled = (count + reference) / (1 + ratio);
        double deviance = count * StrictMath.log(count / (ratio * pooled))
                + (reference > 0 ? reference * StrictMath.log(reference / pooled) : 0);
        return StrictMath.sqrt(Math.max(0, 2 * deviance));
    }
}
