package dev.attune.autopilot.prometheus;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.tuning.signal.NearestNames;
import dev.attune.tuning.signal.Reading;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Reads whether an alert fires. An alert that neither Alertmanager nor Prometheus knows is missing data, not a quiet alert. */
record AlertReader(AlertService alerts, PrometheusClient prometheus) {
    /** Completes with 1 for a firing alert and 0 for a quiet one. */
    CompletableFuture<Reading> read(SignalScope scope, String name) {
        return alerts.read(scope).thenCompose(received -> {
            if (received.isFiring(name) || received.known().contains(name))
                return CompletableFuture.completedFuture(new Reading(received.isFiring(name) ? 1 : 0, 1, 0, ""));
            return prometheus.listAlertRules(scope.environment()).thenApply(rules -> {
                if (rules.names().contains(name)) return new Reading(0, 1, 0, "");
                Set<String> names = new TreeSet<>(rules.names());
                names.addAll(received.known());
                return new Reading(
                        Double.NaN,
                        0,
                        0,
                        "Alertmanager has never sent the alert " + name + " for " + scope + ", and "
                                + (rules.problem().isEmpty() ? "Prometheus has no such rule" : rules.problem())
                                + NearestNames.suggest(name, names));
            });
        });
    }
}
