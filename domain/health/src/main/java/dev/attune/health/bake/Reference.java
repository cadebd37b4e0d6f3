package dev.attune.health.bake;

import dev.attune.health.routes.Responses;
import java.util.function.Function;

/**
 * How an application did before a write.
 *
 * @param step the step of the write
 * @param usual about ten minutes, without outages and the periods in which harm was found
 * @param latest the last moments, which show an incident that had already begun
 * @param stepsPerReport 6 for an application that reports once a minute, as with OpenTelemetry's defaults
 * @param longHistory whether the application has been followed for an hour, which silence and new errors need
 * @param steady whether each minute of the last hour had a request
 */
record Reference(long step, Period usual, Period latest, int stepsPerReport, boolean longHistory, boolean steady) {
    private static final int STEPS_MIN = 12;
    private static final int SUCCESSES_MIN = 10;

    boolean isTooShort() {
        return usual.steps() < STEPS_MIN;
    }

    /** Returns whether an incident that had already begun would show. */
    boolean knowsLatest() {
        return latest.steps() > 0;
    }

    /** Returns whether a subject, such as a route, had enough successes to compare with. */
    boolean covers(Function<Period, Responses> subject) {
        return !isTooShort() && subject.apply(usual).succeeded() >= SUCCESSES_MIN;
    }
}
