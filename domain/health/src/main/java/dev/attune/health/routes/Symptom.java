package dev.attune.health.routes;

/** The ways in which a route gets worse. An earlier one explains more than a later one. */
public enum Symptom {
    /** 5xx responses replace its successes. */
    FAILS,
    /** 4xx responses replace its successes. */
    REJECTS,
    /** Requests that their clients abandon replace its successes. */
    ABANDONED,
    /** Redirects replace its successes. */
    REDIRECTS,
    /** Its successes end, and nothing replaces them: its requests hang, or its clients have left. */
    VANISHES,
    /** Its successful responses take longer. */
    SLOWS;

    /** Returns the responses that show this symptom. */
    double count(Responses responses) {
        return switch (this) {
            case FAILS -> responses.failed();
            case REJECTS -> responses.rejected();
            case ABANDONED -> responses.abandoned();
            case REDIRECTS -> responses.redirected();
            case VANISHES, SLOWS -> responses.succeeded();
        };
    }
}
