package dev.attune.health.routes;

import dev.attune.health.work.Period;

/** How much worse than its reference a group may be, on all routes together and on a single one. */
record RouteMargins(Margin all, Margin single) {
    /** Beyond these, a fleet is far worse than before. A daily peak stays within them. */
    private static final RouteMargins FAR = new RouteMargins(new Margin(0.1, 2, 0.02), new Margin(0.3, 3, 0.1));

    private static final RouteMargins NEAR = new RouteMargins(new Margin(0.05, 1, 0.005), new Margin(0.1, 2, 0.02));

    /**
     * @param share the rise in the share of error responses
     * @param factor the ratio of the durations
     * @param seconds the rise in the duration that is tolerated at any ratio
     */
    record Margin(double share, double factor, double seconds) {
        private Margin widen(double guardMargin, double slowness) {
            return new Margin(share, Math.max(factor, 1 + guardMargin) * slowness, seconds);
        }
    }

    /** @param slowness how many times slower than the baseline the canaries usually are */
    static RouteMargins ofCanaries(double guardMargin, double slowness) {
        return new RouteMargins(NEAR.all.widen(guardMargin, slowness), NEAR.single.widen(guardMargin, slowness));
    }

    static RouteMargins ofFleet(double guardMargin) {
        return new RouteMargins(FAR.all.widen(guardMargin, 1), FAR.single.widen(guardMargin, 1));
    }

    Margin of(String route) {
        return route.equals(Period.ALL) ? all : single;
    }
}
