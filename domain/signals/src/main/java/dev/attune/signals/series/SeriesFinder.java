package dev.attune.signals.series;

import dev.attune.signals.series.DroppedSeries.Reader;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the series that answer a selector, and says whether they are complete. Requests are read from an instance's routes while it has
 * all of them, and otherwise, as always for the default guards, from its totals. The counters of a histogram are read from the histogram. Not thread-safe.
 */
final class SeriesFinder {
    private static final int CACHED_MATCHES_MAX = 10_000;

    private final StoredSeries stored;
    private final Runnable limitCheck;
    // Many series share their labels, and matching them is expensive.
    private final Map<Selector, Map<Object, Boolean>> matches = new LinkedHashMap<>();
    private int cachedMatches;

    SeriesFinder(StoredSeries stored, Runnable limitCheck) {
        this.stored = stored;
        this.limitCheck = limitCheck;
    }

    /** @param instance null for all */
    Stream<Series> find(Selector selector, ConnectedInstances fleet, @Nullable String instance) {
        boolean byTotals = stored.requests.canAnswer(selector);
        boolean isNeeded = stored.needed.contains(selector);
        boolean isOfGuards = stored.requests.isOfGuards(selector);
        Predicate<RequestSender> readsRoutes =
                byTotals ? each -> !isOfGuards && each.hasAllRoutes() : each -> isNeeded || each.recordsRoutes();
        Stream<Series> own = stream(stored.index, selector.metric(), instance)
                .filter(each -> each.role != Series.Role.ROUTE || test(each.id.instance(), readsRoutes));
        if (!byTotals) return match(own, selector, fleet);
        Stream<Series> totals = stream(stored.requests.totals, selector.metric(), instance)
                .filter(each -> !test(each.id.instance(), readsRoutes));
        return match(Stream.concat(own, totals), selector, fleet);
    }

    /** Returns the series of the instances whose routes are being recorded. */
    Stream<Series> findRoutes(Selector selector, ConnectedInstances fleet) {
        return match(
                stream(stored.index, selector.metric(), null)
                        .filter(each -> test(each.id.instance(), stored.requests::isSampled)),
                selector,
                fleet);
    }

    /** An instance that has no totals passes. */
    private boolean test(String instance, Predicate<RequestSender> condition) {
        RequestSender sender = stored.requests.findSender(instance);
        return sender == null || condition.test(sender);
    }

    private static Stream<Series> stream(SeriesIndex index, String metric, @Nullable String instance) {
        Stream<Series> own = index.view(metric, instance).stream();
        String histogram = DistributionSeries.nameHistogram(metric);
        if (histogram.equals(metric)) return own;
        // A counter that was recorded before its histogram continues.
        Stream<Series> views = index.view(histogram, instance).stream()
                .filter(each -> each instanceof DistributionSeries
                        && (each.role != Series.Role.PLAIN || index.find(each.id.withMetric(metric)) == null))
                .map(each -> ((DistributionSeries) each).viewAs(metric));
        return Stream.concat(own, views);
    }

    private Stream<Series> match(Stream<Series> candidates, Selector selector, ConnectedInstances fleet) {
        limitCheck.run();
        if (selector.acceptsAll()) return candidates;
        if (cachedMatches + matches.size() > CACHED_MATCHES_MAX) clearCache();
        Map<Object, Boolean> known = matches.computeIfAbsent(selector, none -> new IdentityHashMap<>());
        boolean namesInstances = selector.matchers().stream().anyMatch(Selector.Matcher::isOfInstance);
        return candidates.filter(each -> {
            if (namesInstances) {
                limitCheck.run();
                if (!selector.acceptsInstance(each.id.instance(), fleet.cohort(each.id.instance()))) return false;
            }
            return known.computeIfAbsent(each.id.labels(), labels -> {
                limitCheck.run();
                cachedMatches++;
                return selector.acceptsLabels(each.id.labels());
            });
        });
    }

    void clearCache() {
        matches.clear();
        cachedMatches = 0;
    }

    /** Returns whether {@link #findRoutes} has all routes of the instance from a step on. */
    boolean hasSampledRoutes(String instance, long firstStep) {
        return test(instance, each -> stored.requests.isSampled(each) && each.hasRoutesFrom(firstStep));
    }

    private boolean hasRoutes(String instance, long firstStep) {
        return test(instance, each -> each.hasRoutesFrom(firstStep));
    }

    /** Returns whether the selector needs routes of the instance that were not recorded for it. */
    boolean lacksRoutes(Selector selector, String instance, long firstStep) {
        return stored.requests.isRequestMetric(selector.metric())
                && !hasRoutes(instance, firstStep)
                && !stored.requests.canAnswer(selector)
                && !stored.needed.contains(selector);
    }

    Optional<String> findLoss(Selector selector, Collection<String> instances, long firstStep) {
        if (stored.dropped.isEmpty()) return Optional.empty();
        List<Reader> readers = stored.requests.canAnswer(selector)
                ? List.of(Reader.TOTALS)
                : stored.needed.contains(selector)
                        ? List.of(Reader.TOTALS, Reader.POLICIES_AND_GUARDS)
                        : List.of(Reader.values());
        return stored.dropped.find(selector.metric(), readers, instances, firstStep);
    }

    /** Returns whether the instance may have had a series of the selector that was not stored when a step began. */
    boolean mayHaveMissed(Selector selector, String instance, long firstStep, long firstMillis) {
        if (lacksRoutes(selector, instance, firstStep)
                || findLoss(selector, List.of(instance), firstStep).isPresent()) return true;
        boolean isComplete = stored.requests.isRequestMetric(selector.metric())
                && stored.requests.findSender(instance) != null
                && (stored.requests.canAnswer(selector) || hasRoutes(instance, firstStep));
        return !isComplete && stored.catalog.mayHaveExisted(selector, instance, firstMillis, limitCheck);
    }
}
