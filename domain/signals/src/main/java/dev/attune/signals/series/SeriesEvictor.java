package dev.attune.signals.series;

import dev.attune.signals.series.Series.Role;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Carries out an {@link Eviction} on one application's series. */
record SeriesEvictor(StoredSeries stored, Steps steps, long bytesMax, long nowMillis) {
    private static final Retention HOUR = new Retention(360, 90, 60, 2 * 144);
    private static final Retention HOUR_WITH_EARLIER_DAYS = new Retention(360, 90, 60, Steps.TEN_MINUTES);
    private static final Retention STAGE = new Retention(SignalStore.TOTAL_STEPS_MIN, 12, 1, 1);
    private static final Retention MINUTES = new Retention(24, 12, 1, 1);

    void run(Eviction eviction) {
        if (isDone()) return;
        if (stored.catalog.countListed() > 0) {
            stored.catalog.unlistBefore(Long.MAX_VALUE);
            stored.measure(nowMillis);
            if (isDone()) return;
        }
        switch (eviction) {
            case OLD_HISTORY_OF_OTHERS -> trim(HOUR, each -> !each.needed);
            case BINS_OF_OTHERS -> trim(STAGE, each -> !each.needed);
            case ROUTES -> dropRoutes(false, 1);
            case DEPARTED_INSTANCES -> dropDeparted();
            case LAST_ROUTES -> dropRoutes(false, 0);
            case HISTORY_OF_OTHERS -> trim(MINUTES, each -> !each.needed && each.role == Role.PLAIN);
            case OLD_HISTORY_OF_NEEDED -> trim(HOUR_WITH_EARLIER_DAYS, each -> each.needed);
            case COMPARED_ROUTES -> dropRoutes(true, 0);
            case OTHER_SERIES -> dropOthers();
            case HISTORY_OF_NEEDED -> trim(STAGE, each -> each.needed);
            case NEEDED_ROUTES -> drop(each -> each.role == Role.ROUTE, DroppedSeries.Reader.POLICIES_AND_GUARDS);
            case NEEDED_SERIES -> drop(each -> each.role == Role.PLAIN, DroppedSeries.Reader.POLICIES_AND_GUARDS);
            case TOTALS -> dropTotals();
        }
    }

    private boolean isDone() {
        return stored.bytes() <= bytesMax;
    }

    /** Trims all series alike, even if fewer would do: errors must not reach further back than the requests that they are a share of. */
    private void trim(Retention retention, Predicate<Series> which) {
        long step = steps.at(nowMillis);
        for (SeriesIndex index : List.of(stored.index, stored.requests.totals)) {
            for (Series each : index.list()) {
                if (!which.test(each)) continue;
                index.update(each, () -> each.trim(retention, step));
                RequestSender sender = each.role == Role.ROUTE ? stored.requests.findSender(each.id.instance()) : null;
                if (sender != null) sender.forgetRoutesBefore(step - retention.steps());
            }
        }
    }

    /** Drops the routes of whole instances, the silent ones first, and leaves those of some. */
    private void dropRoutes(boolean compared, int remaining) {
        List<RequestSender> senders = stored.requests.listSenders();
        senders.removeIf(each -> !each.recordsRoutes() || each.compared != compared);
        senders.sort(Comparator.comparingLong(each -> each.heardStep));
        for (int i = 0; i < senders.size() - remaining && !isDone(); i++)
            stored.requests.dropRoutes(senders.get(i), steps.at(nowMillis));
        // The labels of the routes are free once no instance has them.
        if (!senders.isEmpty() && remaining == 0) stored.measure(nowMillis);
    }

    private void dropDeparted() {
        for (long before = Long.MAX_VALUE; !isDone() && stored.bytes() < before; stored.dropDeparted(nowMillis))
            before = stored.bytes();
    }

    private void dropOthers() {
        stored.external.shrinkTo(bytesMax / 2);
        stored.catalog.removeMetrics(Long.MAX_VALUE, each -> stored.wanted.hasMetric(each) || stored.hasSeriesOf(each));
        stored.measure(nowMillis);
        drop(each -> !each.needed && each.role == Role.PLAIN, DroppedSeries.Reader.QUERIES);
        stored.measure(nowMillis);
    }

    /** Drops the series whose last sample is oldest first. */
    private void drop(Predicate<Series> which, DroppedSeries.Reader reader) {
        List<Series> silentFirst = stored.index.list();
        silentFirst.removeIf(which.negate());
        silentFirst.sort(Comparator.comparingLong(Series::lastAtMillis));
        for (Series each : silentFirst) {
            if (isDone()) return;
            stored.index.remove(each);
            stored.dropped.record(each.id, reader, SampleOutcome.MEMORY_BUDGET, steps.at(nowMillis));
        }
    }

    private void dropTotals() {
        for (RequestSender sender : stored.requests.listSenders()) {
            if (isDone()) return;
            for (Series each : stored.requests.totals.listOf(sender.instance))
                stored.dropped.record(
                        each.id, DroppedSeries.Reader.TOTALS, SampleOutcome.MEMORY_BUDGET, steps.at(nowMillis));
            stored.requests.forget(sender.instance);
        }
        drop(each -> true, DroppedSeries.Reader.TOTALS);
    }
}
