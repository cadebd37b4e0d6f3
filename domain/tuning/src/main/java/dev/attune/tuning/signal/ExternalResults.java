package dev.attune.tuning.signal;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
        if (!histories.containsKey(query)
                && (histories.size() >= QUERIES_MAX || totalLength() + query.length() > TOTAL_LENGTH_MAX)) return;
        History history = histories.computeIfAbsent(query, absent -> new History());
        history.polledUntilMillis = Math.max(history.polledUntilMillis, untilMillis);
    }

    /** Estimates the memory of the queries and their results. */
    long bytes() {
        return histories.entrySet().stream()
                .mapToLong(ExternalResults::estimateBytes)
                .sum();
    }

    /** Drops the largest queries with their results. A query that is still in use is registered again. */
    void shrinkTo(long bytesMax) {
        while (!histories.isEmpty() && bytes() > bytesMax)
            histories.remove(
                    Collections.max(histories.entrySet(), Comparator.comparingLong(ExternalResults::estimateBytes))
                            .getKey());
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
        return List.copyOf(histories.keySet());
    }

    /** Stores the result of a poll. */
    public void record(ExternalQuery query, long atMillis, Reading reading) {
        History history = histories.get(query);
        if (history == null) return;
        history.newestFirst.addFirst(new Result(atMillis, reading));
        if (history.newestFirst.size() > RESULTS_MAX) history.newestFirst.removeLast();
    }

    /** Returns the result that was current at a time. An outdated result is missing. */
    public Reading read(ExternalQuery query, long atMillis) {
        History history = histories.get(query);
        if (history == null)
            return Reading.missing(
                    "the application has more than " + QUERIES_MAX + " PromQL queries and alerts, or they exceed "
                            + TOTAL_LENGTH_MAX + " characters",
                    0,
                    0);
        long oldest = atMillis - Math.max(VALID_MILLIS_MIN, steps.times(VALID_STEPS));
        for (Result result : history.newestFirst)
            if (result.atMillis <= atMillis && result.atMillis >= oldest) return result.reading;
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
