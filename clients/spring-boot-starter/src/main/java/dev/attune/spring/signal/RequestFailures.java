package dev.attune.spring.signal;

import dev.attune.model.signal.RouteLabels;
import org.jspecify.annotations.Nullable;

/** Decides whether an HTTP request has failed, as the server does when it reads the request's metric. */
public final class RequestFailures {
    private RequestFailures() {}

    /**
     * Returns whether the status is 5xx, or the response broke after it had begun well, although its client was still there.
     *
     * @param thrown what the application has thrown; null for nothing
     */
    public static boolean isFailure(String status, @Nullable Throwable thrown) {
        if (status.startsWith("5")) return true;
        boolean beganWell = status.startsWith("1") || status.startsWith("2") || status.equals("304");
        return beganWell
                && thrown != null
                && !RouteLabels.CLIENT_LEFT.contains(thrown.getClass().getSimpleName());
    }
}
