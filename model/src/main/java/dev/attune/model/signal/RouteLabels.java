package dev.attune.model.signal;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * The values of a request metric's route label on which the clients and the server must agree.
 *
 * <p>Internal: public only for Attune's own modules.
 */
public final class RouteLabels {
    /** Stands for all requests whose routes did not fit within a limit. It counts in the totals, and is no route. */
    public static final String OVERFLOW = "OTHER";

    /**
     * Matches the paths of health probes and scrapes, which succeed while an application's own requests hang. A prefix with a variable
     * makes a business route, as in {@code /patients/{id}/health}. Words that business routes also use need a known prefix. RE2 and the JDK
     * read this pattern alike.
     */
    public static final String PROBES = "(?i).*/actuator(/.*)?"
            + "|[^{:<*]*/(_?health(z|[-_]?check)?|livez|readyz|liveness|readiness|prometheus)"
            + "(/(\\*\\*|\\{\\*path}|live|liveness|ready|readiness|started|startup)?)?"
            + "|(/manage|/management|/internal|/q|/-)?/(healthy|ready|metrics)/?"
            + "|/manage(ment)?/info";

    private static final Pattern PROBE = Pattern.compile(PROBES);

    /** Spring reports these exceptions with the status 200 if the client has left. */
    public static final Set<String> CLIENT_LEFT = Set.of(
            "CancelledServerWebExchangeException",
            "AbortedException",
            "AsyncRequestNotUsableException",
            "ClientAbortException",
            "EofException",
            "IOException");

    private RouteLabels() {}

    /** Returns whether a route matches {@link #PROBES}. */
    public static boolean isProbe(String route) {
        return PROBE.matcher(route).matches();
    }
}
