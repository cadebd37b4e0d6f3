package dev.attune.signals.series;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The recent results of one application's external queries. Reading a query registers it. The leader polls the
 * registered queries and records the results here, so an evaluation never waits for the network. Not thread-safe.
 */
public final class ExternalResults {
    /** The maximum number of queries that are polled for one application. */
    public static final int QUERIES_MAX = 32;

    private static final int TOTAL_LENGTH_MAX = 2 << 20;
    private static final int RESULTS_MAX = 400;
    private static final int VALID_STEPS = 3;
    private static final int RESULT_BYTES = 120;
    private static final long VALID_MILLIS_MIN = 15_000;

    private final Steps steps;
    private final Map<ExternalQuery, History> histories = new LinkedHashMap<>();

    /** The expiry times of evicted queries that have no new result yet. The keys are hashes, because a query can be large. */
    private final Map<Integer, Long> evicted = new LinkedHashMap<>();

    ExternalResults(Steps steps) {
        this.steps = steps;
    }

    private record Result(long atMillis, Reading reading) {}

    private static final class History {
        final Deque<Result> newestFirst = new ArrayDeque<>();
        long polledUntilMillis;
    }

    /** Has a query polled until the given time, unless the application has too many queries. */
    public void register(ExternalQuery query, long untilMillis) {
        if (exceedsLimits(query)) return;
        History history = histories.computeIfAbsent(query, absent -> new History());
        history.polledUntilMillis = Math.max(history.polledUntilMillis, untilMillis);
    }

    private boolean exceedsLimits(ExternalQuery query) {
        return !histories.containsKey(query)
                && (histories.size() >= QUERIES_MAX || totalLength() + query.length() > TOTAL_LENGTH_MAX);
    }

    /** Estimates the memory of the queries and their results. */
    long bytes() {
        return histories.entrySet().stream()
                .mapToLong(ExternalResults::estimateBytes)
                .sum();
    }

    /** Drops the largest queries with their results. A query that is still in use is registered again. */
    void shrinkTo(long bytesMax) {
        while (!histories.isEmpty() && bytes() > bytesMax) {
            Map.Entry<ExternalQuery, History> largest =
                    Collections.max(histories.entrySet(), Comparator.comparingLong(ExternalResults::estimateBytes));
            evicted.put(hash(largest.getKey()), largest.getValue().polledUntilMillis);
            if (evicted.size() > QUERIES_MAX)
                evicted.remove(evicted.keySet().iterator().next());
            histories.remove(largest.getKey());
        }
    }

    private static int hash(ExternalQuery query) {
        // The hash code of an enum differs between runs.
        return Objects.hash(query.source().name(), query.text(), query.atMillis(), query.presence());
    }

    private static long estimateBytes(Map.Entry<ExternalQuery, History> query) {
        long bytes = query.getKey().length();
        for (Result each : query.getValue().newestFirst)
            bytes += RESULT_BYTES + each.reading.missing().length();
        return bytes;
    }

    private long totalLength() {
        return histories.keySet().stream().mapToLong(ExternalQuery::length).sum();
    }

    /** Returns the queries to poll, and forgets the expired ones. */
    public List<ExternalQuery> listRegistered(long nowMillis) {
        histories.values().removeIf(history -> history.polledUntilMillis < nowMillis);
        evicted.values().removeIf(untilMillis -> untilMillis < nowMillis);
        return List.copyOf(histories.keySet());
    }

    /** Stores the result of a poll. */
    public void record(ExternalQuery query, long atMillis, Reading reading) {
        History history = histories.get(query);
        if (history == null) return;
        evicted.remove(hash(query));
        history.newestFirst.addFirst(new Result(atMillis, reading));
        if (history.newestFirst.size() > RESULTS_MAX) history.newestFirst.removeLast();
    }

    /** Returns the result that was current at a time. An outdated result is missing. */
    public Reading read(ExternalQuery query, long atMillis) {
        if (exceedsLimits(query))
            return Reading.missing(
                    "the application has more than " + QUERIES_MAX + " PromQL queries and alerts, or they exceed "
                            + TOTAL_LENGTH_MAX + " characters",
                    0,
                    0);
        History history = histories.getOrDefault(query, new History());
        long oldest = atMillis - Math.max(VALID_MILLIS_MIN, steps.times(VALID_STEPS));
        for (Result result : history.newestFirst)
            if (result.atMillis <= atMillis && result.atMillis >= oldest) return result.reading;
        if (evicted.containsKey(hash(query)))
            return Reading.missing(
                    "the results of the query were evicted because the leader's memory for metrics is full", 0, 0);
        return Reading.missing("the query has no result yet; it is polled from its first use on", 0, 0);
    }

    /** Returns the results since a time, newest first. */
    public List<Reading> readSince(ExternalQuery query, long fromMillis) {
        History history = histories.get(query);
        if (history == null) return List.of();
        return history.newestFirst.stream()
                .filter(result -> result.atMillis >= fromMillis)
                .map(Result::reading)
                .toList();
    }
}
