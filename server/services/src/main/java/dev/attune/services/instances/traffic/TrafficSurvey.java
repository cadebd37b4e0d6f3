package dev.attune.services.instances.traffic;

import dev.attune.config.instance.InstanceScope;
import dev.attune.health.canary.Visibility;
import dev.attune.signals.series.Steps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Asks the leader which applications a canary could judge, and which are in an incident. Any node can do that. Thread-safe; blocks. */
public interface TrafficSurvey {
    Steps steps();

    /** Returns the applications of a scope that have instances; empty if the leader is too new to know, or does not respond. */
    Optional<Map<String, Application>> run(InstanceScope scope);

    /** Returns those of the applications of which most instances are worse than in their last hour; none if the leader does not respond. */
    Map<String, Failure> findIncidents(String environment, Set<String> applications);

    /** An incident in the form that travels between nodes. */
    record Failure(String description) {}

    /**
     * What the leader knows of one application. {@code ApplicationProtection} says what it gets.
     *
     * @param senders null if they are unknown
     */
    record Application(
            int instances, Visibility visibility, @Nullable Senders senders) {
        /** An application of which it knows nothing. */
        public static final Application ABSENT = new Application(0, Visibility.NO_REPORTS, null);
    }

    /**
     * The senders of an application's metrics.
     *
     * @param matched the ids of the connected instances that have series of their own
     * @param unmatched the names of some senders that match no instance
     * @param ambiguous some that match several instances, or share their instance with another
     * @param outage why Prometheus gave no metrics; empty if it did, or was not asked
     * @param isDown whether waiting may end that outage
     * @param hasOnlyLog whether only their log justifies a canary
     */
    record Senders(
            Set<String> matched,
            List<String> unmatched,
            List<String> ambiguous,
            String outage,
            boolean isDown,
            boolean isFromPrometheus,
            boolean hasOnlyLog) {
        public static final Senders UNKNOWN = new Senders(Set.of(), List.of(), List.of(), "", false, false, false);
    }
}
