package dev.attune.config.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.model.config.Names;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * A team's own alert or PromQL condition, which counts in the test and the bake time of a protected environment's writes.
 *
 * @param application a name, or {@link DeliveryDefaults#ALL_APPLICATIONS}
 * @param alert null for a query
 * @param promql null for an alert
 * @param limit null for an alert, and for a query that fires by returning a series, like an alerting rule
 * @param lowerLimit whether a result below the limit fires, and not one above it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ProtectionGuard(
        String application,
        String name,
        @Nullable String alert,
        @Nullable String promql,
        @Nullable Double limit,
        boolean lowerLimit) {
    private static final int ALERT_LENGTH_MAX = 256;

    public ProtectionGuard {
        if (!application.equals(DeliveryDefaults.ALL_APPLICATIONS)) Names.require("application", application);
        Names.require("guard", name);
        boolean isAlert = promql == null
                && limit == null
                && alert != null
                && !alert.isBlank()
                && alert.length() <= ALERT_LENGTH_MAX;
        boolean isQuery = promql != null && alert == null && (limit == null || Double.isFinite(limit));
        if (!(isAlert || isQuery) || (lowerLimit && limit == null))
            throw new IllegalArgumentException(
                    "guard " + name + ": malformed (expected: an alert, a PromQL condition, or PromQL with a limit)");
    }

    public boolean covers(String other) {
        return application.equals(DeliveryDefaults.ALL_APPLICATIONS) || application.equals(other);
    }

    /** Returns this guard for another application. */
    public ProtectionGuard withApplication(String other) {
        return new ProtectionGuard(other, name, alert, promql, limit, lowerLimit);
    }

    /** Returns the guard as it is written on the command line. */
    public String describe() {
        if (alert != null) return name + "=alert:" + alert;
        return name + "=promql:" + promql
                + (limit == null
                        ? ""
                        : ";limit="
                                + BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString())
                + (lowerLimit ? ";worse=down" : "");
    }
}
