package dev.attune.health.guards;

import dev.attune.health.bake.TrafficLog;
import dev.attune.health.routes.Responses;
import dev.attune.signals.series.RequestListener;
import dev.attune.signals.series.RequestMetric;
import dev.attune.signals.series.SeriesId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds an application's requests to its {@link TrafficLog}, by the same routes and statuses as the default guards. Not thread-safe. */
public final class TrafficRecorder implements RequestListener {
    private static final int SILENT_STEPS_MAX = 9;

    private final TrafficLog log;
    private @Nullable RequestMetric own;
    // An application may measure its requests in two conventions, of which only one must count.
    private @Nullable Convention counted;
    private long countedStep;

    private record Convention(RequestMetric metric, HttpMetrics selectors) {}

    public TrafficRecorder(TrafficLog log) {
        this.log = log;
    }

    /** Sets the application's own request metric; null for the usual names. */
    public void nameRequests(@Nullable RequestMetric metric) {
        own = metric;
        counted = null;
    }

    @Override
    public void count(RequestMetric metric, SeriesId series, double requests, double seconds) {
        if (own != null && !own.equals(metric)) return;
        if (counted == null || log.step() - countedStep > SILENT_STEPS_MAX)
            counted = new Convention(metric, HttpMetrics.listForms(metric).get(0));
        if (!counted.metric.equals(metric)) return;
        countedStep = log.step();

        HttpMetrics selectors = counted.selectors;
        List<String> labels = new ArrayList<>();
        for (String each : selectors.responseLabels())
            labels.add(series.labels().getOrDefault(each, ""));
        Responses responses = selectors.isAbandoned(labels)
                ? Responses.ofAbandoned(requests, seconds)
                : Responses.of(labels.get(1), requests, seconds);
        log.add(series.instance(), TrafficReader.nameRoute(labels), responses);
    }

    @Override
    public void noteLoss() {
        log.noteLoss();
    }
}
