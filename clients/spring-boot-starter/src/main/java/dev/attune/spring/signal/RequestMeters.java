package dev.attune.spring.signal;

import dev.attune.model.signal.RouteLabels;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import java.util.Set;

/** Recognizes the timers of the requests that an application serves, by their tags, because their name can be configured. */
final class RequestMeters {
    private static final String ROUTE = "uri";

    /** The tags that guards read. Each has few values. */
    private static final Set<String> KEPT = Set.of("method", "status", "outcome", "exception");

    private RequestMeters() {}

    /** Returns whether a meter counts in the totals of the guards. Probes and outgoing requests do not. */
    static boolean isRequest(Meter.Id id) {
        String route = id.getTag(ROUTE);
        return id.getType() == Meter.Type.TIMER
                && route != null
                && id.getTag("status") != null
                && id.getTag("client.name") == null
                && id.getTag("clientName") == null
                && !RouteLabels.isProbe(route);
    }

    static boolean isOverflow(Meter.Id id) {
        return RouteLabels.OVERFLOW.equals(id.getTag(ROUTE));
    }

    /** Returns the id under which a request is reported if its own does not fit within a limit. */
    static Meter.Id toOverflow(Meter.Id id) {
        return id.replaceTags(Tags.of(ROUTE, RouteLabels.OVERFLOW)
                .and(id.getTags().stream()
                        .filter(each -> KEPT.contains(each.getKey()))
                        .toList()));
    }
}
