package dev.attune.services.pipeline;

import dev.attune.config.settings.WriteStrategy;
import dev.attune.http.Request;
import dev.attune.http.Route;
import org.jspecify.annotations.Nullable;

/** What a request says about the effect of its write. It decides which of Attune's own stops the write may repeat. */
public enum Intent {
    NONE,
    /** It names the strategy {@code checked}. That confirms a write that was stopped in its stage. */
    IF_REPEATED,
    DECLARED;

    private static final String PARAMETER = "intended";

    /** @param strategy null for the default */
    public static Intent of(boolean declared, @Nullable String strategy) {
        if (declared) return DECLARED;
        return WriteStrategy.CHECKED.word().equals(strategy) ? IF_REPEATED : NONE;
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
        return switch (this) {
            case NONE -> false;
            case IF_REPEATED -> stop.findStopper() == StoppedWrite.Stopper.STAGE;
            case DECLARED -> stop.findStopper() != StoppedWrite.Stopper.PERSON;
        };
    }
}
