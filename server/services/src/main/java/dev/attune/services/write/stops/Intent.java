package dev.attune.services.write.stops;

import dev.attune.http.Request;
import dev.attune.http.Route;

/** What a request says about the effect of its write. It decides which of Attune's own stops the write may repeat. */
public enum Intent {
    NONE,

    DECLARED;

    private static final String PARAMETER = "intended";

    public static Intent of(boolean declared) {
        return declared ? DECLARED : NONE;
    }

    /** Declares the parameter that {@link #isDeclaredIn} reads. */
    public static Route declareOn(Route route) {
        return route.query(
                PARAMETER,
                "true if the effect is intended: no canary, and no undo for 503 or 4xx responses, redirects, slowness or unreadiness");
    }

    public static boolean isDeclaredIn(Request request) {
        return request.queryFlag(PARAMETER);
    }

    boolean lifts(StoppedWrite stop) {
        return this == DECLARED && stop.findStopper() != StoppedWrite.Stopper.PERSON;
    }
}
