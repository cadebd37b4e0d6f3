package dev.attune.signals.series;

import dev.attune.model.text.SpellChecker;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The names and labels of the metrics that an application sends. Explains why a selector cannot match. */
public final class SentMetrics {
    private static final Set<String> SERVER_LABELS = Set.of("instance", "cohort");

    private static final Pattern TIMER = Pattern.compile("(?!jvm_|process_).*(seconds|duration)(_count)?");
    private static final Pattern STATUS = Pattern.compile("(?i)status|code|outcome|result");

    private final Map<String, List<String>> labelsByMetric;
    private final @Nullable RequestMetric requests;

    SentMetrics(Map<String, List<String>> labelsByMetric, @Nullable RequestMetric requests) {
        this.labelsByMetric = labelsByMetric;
        this.requests = requests;
    }

    /** Returns the names of the labels, by metric. */
    public Map<String, List<String>> labelsByMetric() {
        return Collections.unmodifiableMap(labelsByMetric);
    }

    /** Returns the request metric that the application has named in its settings. */
    public Optional<RequestMetric> requests() {
        return Optional.ofNullable(requests);
    }

    /** Returns the metrics that measure durations and have labels, other than the JVM's. Those with a status come first. */
    public List<String> listTimers() {
        return labelsByMetric.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty()
                        && TIMER.matcher(each.getKey()).matches())
                .sorted(Comparator.comparing(each -> each.getValue().stream().noneMatch(STATUS.asPredicate())))
                .map(each -> DistributionSeries.nameHistogram(each.getKey()))
                .filter(each -> contains(each + DistributionSeries.SUM))
                .distinct()
                .toList();
    }

    /** Returns whether any instance has sent the metric. */
    public boolean contains(String metric) {
        return labelsByMetric.containsKey(metric);
    }

    /** Returns the problem of a selector that needs a metric or a label that nobody sends, and what to use instead. */
    public Optional<String> findProblem(Selector selector) {
        String metric = selector.metric();
        if (SignalQuery.LOG_METRICS.contains(metric)) return Optional.empty();
        List<String> labels = labelsByMetric.get(metric);
        if (labels == null)
            return Optional.of("no instance has sent " + metric + " within the last hour" + suggest(metric));
        return selector.matchers().stream()
                .filter(each -> !each.accepts(""))
                .map(Selector.Matcher::label)
                .filter(label -> !labels.contains(label) && !SERVER_LABELS.contains(label))
                .findFirst()
                .map(label -> "no series of " + metric + " has the label " + label
                        + SpellChecker.describeNearest(label, new TreeSet<>(labels)));
    }

    /** Returns the end of a sentence that names alternatives; empty if there are none. */
    String suggest(String metric) {
        if (contains(metric + "_count") && contains(metric + "_sum"))
            return "; the histogram has no buckets and therefore no quantiles: publish buckets, or use " + metric
                    + "_sum and " + metric + "_count";
        return SpellChecker.describeNearest(metric, labelsByMetric.keySet());
    }
}
