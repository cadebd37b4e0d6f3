package dev.attune.services.node.autopilot;

import dev.attune.config.instance.InstanceScope;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.signals.series.Steps;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A leader that knows the applications that a test has told it about. */
public final class FixedSurvey implements TrafficSurvey {
    public final Map<String, Application> applications = new ConcurrentHashMap<>();

    @Override
    public Steps steps() {
        return Steps.DEFAULT;
    }

    @Override
    public Optional<Map<String, Application>> run(InstanceScope scope) {
        return Optional.of(Map.copyOf(applications));
    }

    @Override
    public Map<String, Failure> findIncidents(String environment, Set<String> names) {
        return Map.of();
    }
}
