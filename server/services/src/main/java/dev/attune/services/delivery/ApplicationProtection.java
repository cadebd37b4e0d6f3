package dev.attune.services.delivery;

import dev.attune.config.release.ReadingApplication;
import dev.attune.health.canary.Visibility;
import dev.attune.services.instances.ConnectedReaders;
import dev.attune.services.instances.traffic.TrafficSurvey;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides what the protection gives an application: a canary, only the bake time, or nothing. The list of rules and each write ask this class, so
 * that they cannot disagree.
 */
public record ApplicationProtection(TrafficSurvey.Application traffic, ConnectedReaders readers) {
    /** Returns the most that this traffic allows, as if every instance voted. */
    static ApplicationProtection ofVoters(TrafficSurvey.Application traffic) {
        return new ApplicationProtection(traffic, ConnectedReaders.NONE.withVoters(traffic.instances()));
    }

    /** Returns whether the application gets at least the bake time. */
    public boolean isWatched() {
        return readers.count() > 0
                && traffic.visibility() != Visibility.NO_REPORTS
                && senders().outage().isEmpty();
    }

    /** Says what the application gets, and what is missing. */
    public String describe() {
        if (readers.count() == 0) return "it has no connected instance";
        Optional<String> gap = findGap();
        if (gap.isPresent()) return (isWatched() ? "only the bake time: it " : "it ") + gap.get() + describeUndo();
        if (senders().hasOnlyLog())
            return "a canary and the bake time, which so far see only its log (needed to see failures: metrics of its work, as from Actuator)";
        return readers.needsListeners()
                ? "a canary and the bake time; its clients do not confirm a release"
                : "a canary and the bake time";
    }

    private String describeUndo() {
        return senders().matched().stream().anyMatch(ReadingApplication::needsRefresh)
                ? "; an undo reaches its Spring Cloud Config clients only when they refresh"
                : "";
    }

    /** Returns why the application gets no canary, as the end of a sentence about it. */
    Optional<String> findGap() {
        if (readers.count() == 0) return Optional.of("has no connected instance");
        return join(Stream.concat(findInstanceGap(readers).stream(), listMetricGaps()));
    }

    /** Returns why Prometheus gives no metrics, if that may end and the instances allow a canary. */
    Optional<String> findDowntime() {
        return senders().isDown() && findInstanceGap(readers).isEmpty() ? findGap() : Optional.empty();
    }

    private Stream<String> listMetricGaps() {
        if (!senders().outage().isEmpty())
            return Stream.of("cannot be judged at present: " + senders().outage());
        if (traffic.visibility() == Visibility.NO_REPORTS)
            return Stream.of(describeStrangers().orElseGet(this::describeMissingMetrics));
        return Stream.concat(
                findUnmatched().stream(),
                Stream.of(traffic.visibility().describeGap()).filter(_ -> traffic.visibility() != Visibility.CANARY));
    }

    /** Returns why these instances rule out a canary, whatever their metrics are. */
    static Optional<String> findInstanceGap(ConnectedReaders readers) {
        if (readers.voters() + readers.listening().size() >= ConnectedReaders.COMPARED_MIN) return Optional.empty();
        return join(Stream.concat(
                Stream.of("has only one instance").filter(_ -> readers.count() <= 1),
                Stream.of(
                                "has clients that only observe, or read at their start or on a refresh (needed: two instances that vote or listen for changes)")
                        .filter(_ -> readers.others() > 0)));
    }

    private static Optional<String> join(Stream<String> gaps) {
        return gaps.reduce((first, next) -> first + ", and " + next);
    }

    private String describeMissingMetrics() {
        if (senders().isFromPrometheus())
            return "has no request metrics in Prometheus (needed: a scrape of each instance, with metrics such as Actuator's)";
        return readers.voters() > 0
                ? Visibility.NO_REPORTS.describeGap()
                : "reports no metrics (needed: --prometheus on the nodes, and a Prometheus that scrapes its request metrics)";
    }

    private Optional<String> findUnmatched() {
        Set<String> matched = senders().matched();
        // The first series of a voter may be on their way, so only senders in its place rule it out.
        if (!readers.needsListeners()) return matched.isEmpty() ? describeStrangers() : Optional.empty();
        if (!readers.selectListeners(matched).isEmpty()) return Optional.empty();
        return describeStrangers()
                .or(() -> Optional.of(
                        "has metrics for fewer than two of its instances (needed: series for each instance)"));
    }

    private Optional<String> describeStrangers() {
        TrafficSurvey.Senders senders = senders();
        if (!senders.ambiguous().isEmpty())
            return Optional.of("has ambiguous senders of metrics: " + String.join(", ", senders.ambiguous())
                    + " (needed: a label job or application with its name, and one sender for each instance)");
        if (senders.unmatched().isEmpty()) return Optional.empty();
        return Optional.of("has senders of metrics that match no instance: " + String.join(", ", senders.unmatched())
                + " (needed: an instance's id, pod, host name or address in its series)");
    }

    private TrafficSurvey.Senders senders() {
        return Objects.requireNonNullElse(traffic.senders(), TrafficSurvey.Senders.UNKNOWN);
    }
}
