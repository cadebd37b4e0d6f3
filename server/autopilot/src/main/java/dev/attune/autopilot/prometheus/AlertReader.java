package dev.attune.autopilot.prometheus;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.model.text.SpellChecker;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.PromQlTemplate;
import dev.attune.signals.series.Reading;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads whether an alert fires. An alert that neither Alertmanager nor Prometheus knows is missing data, not a quiet alert. Blocks. */
record AlertReader(AlertService alerts, PrometheusClient prometheus) {
    private static final Reading FIRING = new Reading(1, 1, 0, "");
    private static final Reading QUIET = new Reading(0, 1, 0, "");

    /** Returns 1 for a firing alert and 0 for a quiet one. */
    Reading read(SignalScope scope, String name) {
        Reading received = readReceived(scope, name);
        if (received == null) return readUnsent(scope, name);
        // Alertmanager never reports the end of a silenced alert, so Prometheus decides if it has the rule.
        boolean hasEnded = received.equals(FIRING)
                && hasRule(scope, name)
                && countFiring(scope, name, "").value() == 0;
        return hasEnded ? QUIET : received;
    }

    /** Returns null for an alert that was never sent. A poll must not retain the alerts while it waits for Prometheus. */
    private @Nullable Reading readReceived(SignalScope scope, String name) {
        FiringAlerts received = alerts.read(scope);
        if (received.isFiring(name)) return FIRING;
        return received.known().contains(name) ? QUIET : null;
    }

    /**
     * Returns the state of an alert for {@link ExternalQuery.Source#ALERT_RULE}. Only Prometheus knows an earlier state.
     *
     * @param known the applications of the cluster. An alert does not count if its labels name another of them, or another environment
     */
    Reading readRule(SignalScope scope, ExternalQuery alert, List<SignalScope> known) {
        if (!hasRule(scope, alert.text())) return read(scope, alert.text());
        String matchers = exclude(List.of("app", "application", "service"), known, SignalScope::application, scope)
                + exclude(List.of("env", "environment"), known, SignalScope::environment, scope);
        String state = "max(" + select(alert.text(), "firing", matchers) + ") or max("
                + select(alert.text(), "pending", matchers) + ") * " + ExternalQuery.PENDING + " or vector(0)";
        return query(scope, new ExternalQuery(ExternalQuery.Source.PROMETHEUS, state, alert.atMillis(), ""));
    }

    private boolean hasRule(SignalScope scope, String name) {
        return prometheus.listAlertRules(scope.environment()).names().contains(name);
    }

    private static String exclude(
            List<String> labels, List<SignalScope> known, Function<SignalScope, String> name, SignalScope own) {
        String others = PromQlTemplate.matchAny(known.stream()
                .map(name)
                .distinct()
                .filter(each -> !each.equals(name.apply(own)))
                .toList());
        return labels.stream()
                .map(label -> "," + label + "!~\"" + others + "\"")
                .collect(Collectors.joining());
    }

    private static Reading describeUnknown(SignalScope scope, String name, AlertRules rules, FiringAlerts received) {
        Set<String> names = new TreeSet<>(rules.names());
        names.addAll(received.known());
        return missing("Alertmanager has never sent the alert " + name + " for " + scope + ", and "
                + (rules.problem().isEmpty() ? "Prometheus has no such rule" : rules.problem())
                + SpellChecker.describeNearest(name, names));
    }

    /** The route of an alert that has never arrived may be broken, so it is quiet only if Prometheus says so. */
    private Reading readUnsent(SignalScope scope, String name) {
        AlertRules rules = prometheus.listAlertRules(scope.environment());
        if (!rules.names().contains(name)) return describeUnknown(scope, name, rules, alerts.read(scope));
        Reading firing = countFiring(scope, name, excludeOtherApplications(scope));
        if (firing.value() > 0)
            return missing("the alert " + name + " fires in Prometheus, but Alertmanager has never sent it for " + scope
                    + "; check its route");
        return firing;
    }

    private static Reading missing(String reason) {
        return new Reading(Double.NaN, 0, 0, reason);
    }

    /** One rule can serve many applications. Returns matchers that leave out the alerts whose labels name another one. */
    private static String excludeOtherApplications(SignalScope scope) {
        String own = scope.application().replace(".", "[.]");
        return Stream.of("app", "application", "service")
                .map(label -> "," + label + "=~\"|" + own + "\"")
                .collect(Collectors.joining());
    }

    private Reading countFiring(SignalScope scope, String name, String matchers) {
        return query(scope, ExternalQuery.promQl("count(" + select(name, "firing", matchers) + ") or vector(0)"));
    }

    private Reading query(SignalScope scope, ExternalQuery query) {
        return prometheus.query(scope, query, List.of()).reading();
    }

    private static String select(String name, String state, String matchers) {
        String quoted = name.replace("\\", "\\\\").replace("\"", "\\\"");
        return "ALERTS{alertname=\"" + quoted + "\",alertstate=\"" + state + "\"" + matchers + "}";
    }
}
