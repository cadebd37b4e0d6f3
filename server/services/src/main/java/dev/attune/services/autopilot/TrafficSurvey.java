package dev.attune.services.autopilot;

import dev.attune.config.instance.InstanceScope;
import dev.attune.health.canary.Visibility;
import dev.attune.signals.series.Steps;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asks the leader which applications a canary could judge, and which are in an incident. Any node can do that. Thread-safe; blocks. */
public interface TrafficSurvey {
    Steps steps();

    /** Returns the applications of a scope that have instances; empty if the leader is too new to know, or does not respond. */
    Optional<Map<String, Application>> run(InstanceScope scope);

    /** Returns those of the applications that are worse than in their last hour; none if the leader does not respond. */
    Map<String, Failure> findIncidents(String environment, Set<String> applications);

    /** An {@link dev.attune.health.bake.Incident} in the form that travels between nodes. */
    record Failure(String description, boolean isOnOneInstance) {}

    /** What the leader knows of one application. */
    record Application(int instances, Visibility visibility) {
        /** An application of which it knows nothing. */
        public static final Application ABSENT = new Application(0, Visibility.NO_REPORTS);

        /** Returns why it gets no canary, as the end of a sentence about it. */
        public Optional<String> findGap() {
            if (instances == 0) return Optional.of("has no connected instance");
            if (instances == 1 && visibility != Visibility.NO_REPORTS) return Optional.of("has only one instance");
            return Optional.of(visibility.describeGap()).filter(any -> visibility != Visibility.CANARY);
        }
    }
}
