package dev.attune.health.routes;

import dev.attune.health.routes.RouteFinding.Figures;
import java.util.List;
import java.util.Set;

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

    private static final double TIMED_REQUESTS_MIN = 3;

    private final Traffic own;
    private final Traffic other;
    private final Traffic earlier;
    private final double scale;
    private final double earlierScale;
    private final boolean hasBaseline;

    /**
     * @param earlier a second reference: what the group already did then is no finding
     * @param scale the group's expected requests per request of {@code other}
     * @param earlierScale the same for {@code earlier}; not finite if that is unknown
     */
    private PeriodComparison(
            Traffic own, Traffic other, Traffic earlier, double scale, double earlierScale, boolean hasBaseline) {
        boolean byRoute = own.knowsRoutes() && other.knowsRoutes();
        this.own = byRoute ? own : own.withoutRoutes();
        this.other = byRoute ? other : other.withoutRoutes();
        this.earlier = byRoute ? earlier : earlier.withoutRoutes();
        this.scale = scale;
        this.earlierScale = earlierScale;
        this.hasBaseline = hasBaseline;
    }

    /** @param weight the usual load of a canary, relative to an instance of the baseline */
    static PeriodComparison withBaseline(Traffic canaries, Traffic baseline, Traffic canariesBefore, double weight) {
        double scale = weight * canaries.exposure() / baseline.exposure();
        double earlierScale =
                scale * baseline.total().succeeded() / canariesBefore.total().succeeded();
        return new PeriodComparison(canaries, baseline, canariesBefore, scale, earlierScale, true);
    }

    static PeriodComparison withHistory(Traffic group, TrafficHistory before) {
        return new PeriodComparison(
                group,
                before.usual(),
                before.latest(),
                estimateScale(group, before.usual()),
                estimateScale(group, before.latest()),
                false);
    }

    /** Fewer requests show that the load fell, but only more successes show that it rose. */
    private static double estimateScale(Traffic now, Traffic then) {
        double requests = now.total().all() / then.total().all();
        double successes = now.total().succeeded() / Math.max(1, then.total().succeeded());
        return Math.min(requests, Math.max(successes, now.exposure() / then.exposure()));
    }

    List<String> listRoutes() {
        return other.listBusiest(ROUTES_MAX);
    }

    boolean lacksSuccess(String route) {
        return countSuccesses(own, route) == 0;
    }

    Figures compare(Symptom symptom, String route, RouteMargins margins) {
        RouteMargins.Margin margin = margins.of(route);
        Figures found =
                switch (symptom) {
                    case FAILS -> compareFailures(route, margin.share());
                    case REJECTS, ABANDONED -> findReplaced(symptom, route, margin.share());
                    case REDIRECTS -> findReplaced(symptom, route, route.equals(Traffic.ALL) ? HALF / 2 : HALF);
                    case VANISHES -> findVanished(route);
                    case SLOWS -> compareDurations(route, margin);
                };
        return found.score() > 0 ? found : Figures.NONE;
    }

    /** Returns whether a route has several 5xx responses, which are most of the canaries', while it has none on the baseline. */
    boolean failsAlone(String route) {
        return hasBaseline
                && other.get(route).failed() == 0
                && countExcess(Symptom.FAILS, route)
                        > Math.max(1, HALF * own.total().failed());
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
        if (symptom == Symptom.REDIRECTS && route.equals(Traffic.ALL) && lostMostWork()) return shares;
        double excess = countExcess(symptom, route);
        double expected = expectSuccesses(route);
        double lost = expected - shares.actual();
        boolean unmatched = route.equals(Traffic.ALL) && countUnmatchedExcess(symptom) > HALF * excess;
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
    private double countUnmatched(Symptom symptom, Traffic traffic) {
        double count = 0;
        for (String route : traffic.routes())
            if (route.equals(Traffic.UNMATCHED) || other.countServed(route) == 0)
                count += symptom.count(traffic.get(route));
        return count;
    }

    private Figures findVanished(String route) {
        boolean isAll = route.equals(Traffic.ALL);
        if (!hasBaseline
                && other.get(route).succeeded()
                        < MAIN_ROUTE_SHARE * other.total().all()) return Figures.NONE;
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
        for (String route : own.routes()) {
            double count = own.get(route).succeeded();
            if (count > SIMILAR * (1 + expectSuccesses(route))) gained += count;
        }
        return gained;
    }

    /** A redirect is the success of a route that usually redirects, as after a form. */
    private double countSuccesses(Traffic traffic, String route) {
        Responses usual = other.get(route);
        boolean redirects = usual.redirected() > usual.succeeded()
                && !route.equals(Traffic.UNMATCHED)
                && !route.equals(Traffic.ALL);
        return redirects ? traffic.countServed(route) : traffic.get(route).succeeded();
    }

    /** A client may call only some instances, so a group needs no more successes than it plausibly had before. */
    private double expectSuccesses(String route) {
        double expected = scale * countSuccesses(other, route);
        if (!earlier.knowsRoutes() && !route.equals(Traffic.ALL)) return expected;
        double before = countSuccesses(earlier, route);
        double most = earlierScale * (before + 2 * StrictMath.sqrt(before) + 2);
        return most < expected ? most : expected;
    }

    private double scoreLoss(double actual, double expected) {
        return score(expected / scale, actual, 1 / scale);
    }

    /** Gives the reference the group's mix of routes, and assumes that durations vary by as much as their mean. */
    private Figures compareDurations(String route, RouteMargins.Margin margin) {
        double count = 0;
        double actual = 0;
        double expected = 0;
        double variance = 0;
        for (String each : route.equals(Traffic.ALL) ? own.routes() : Set.of(route)) {
            Responses now = own.get(each);
            Responses reference = other.get(each);
            if (reference.timed() < TIMED_REQUESTS_MIN) continue;
            double usual = reference.meanSeconds();
            if (!hasBaseline && earlier.get(each).meanSeconds() > usual)
                usual = earlier.get(each).meanSeconds();
            count += now.timed();
            actual += now.seconds();
            expected += now.timed() * usual;
            variance += now.timed() * usual * usual * (1 + now.timed() / reference.timed());
        }
        double limit = Math.max(margin.factor() * expected, expected + margin.seconds() * count);
        if (!(actual > limit)) return Figures.NONE;
        double error = StrictMath.sqrt(variance) / expected;
        // A wait needs only a certain slowdown that is measured beyond the margin.
        double score = Math.max(
                StrictMath.log(actual / limit) / error,
                Math.min(SUSPICIOUS, StrictMath.log(actual / expected) / error - 1));
        return new Figures(score, actual / count, expected / count, limit / count);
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
