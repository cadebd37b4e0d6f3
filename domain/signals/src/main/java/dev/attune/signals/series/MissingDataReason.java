package dev.attune.signals.series;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Explains why a metric has too little data. For example, a series is recorded only from its first query on. */
final class MissingDataReason {
    private MissingDataReason() {}

    /**
     * Returns the reason as the end of a sentence; empty if the data merely has gaps.
     *
     * @param firstWanted the first step of the query's window
     */
    static String reason(
            SignalStore store, Selector selector, ConnectedInstances fleet, long firstWanted, long nowMillis) {
        Optional<String> loss = store.findLoss(selector, fleet.cohorts().keySet(), firstWanted);
        if (loss.isPresent()) return "; " + loss.get();
        if (fleet.cohorts().keySet().stream().anyMatch(id -> store.lacksRoutes(selector, id, firstWanted)))
            return "; " + store.describeRouteLoss();
        List<Series> selected = store.select(selector, fleet);
        if (!selected.isEmpty()) {
            long since =
                    selected.stream().mapToLong(Series::firstAtMillis).min().orElse(Long.MIN_VALUE);
            return store.steps().at(since) <= firstWanted
                    ? ""
                    : "; it has data only since "
                            + Instant.ofEpochMilli(since).truncatedTo(ChronoUnit.SECONDS)
                            + ", as its history begins when somebody first asks for it";
        }
        if (store.hasSeriesOf(selector.metric())) return "; no running instance sends it with these labels";
        return store.metricNames(nowMillis).contains(selector.metric())
                ? "; its history begins now, as nobody asked for it before: ask again in a minute"
                : "; no instance has sent it within the last hour"
                        + store.metricNames(nowMillis).suggest(selector.metric());
    }
}
