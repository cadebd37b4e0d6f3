package dev.attune.services.base.problems;

import dev.attune.http.metrics.MetricsText;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Clock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Collects and dates the problems of the whole cluster, as this node sees it. Thread-safe. */
public final class ProblemMonitor {
    private static final long RECENT_MILLIS = 3_000;

    private final KeyspaceClient store;
    private final ProblemSource source;
    private final Clock clock;
    private final FirstSeen<String> firstSeen = new FirstSeen<>();
    private final AtomicReference<@Nullable CompletableFuture<List<DatedProblem>>> running = new AtomicReference<>();
    private volatile List<DatedProblem> latest = List.of();
    private volatile long latestMillis;

    public ProblemMonitor(KeyspaceClient store, ProblemSource source, Clock clock) {
        this.store = store;
        this.source = source;
        this.clock = clock;
    }

    /** Runs a round, or waits for the one in progress. Blocks. */
    public List<DatedProblem> refresh() {
        CompletableFuture<List<DatedProblem>> own = new CompletableFuture<>();
        CompletableFuture<List<DatedProblem>> shared = running.compareAndExchange(null, own);
        if (shared != null) return Futures.await(shared);
        try {
            own.completeAsync(this::collect, Runnable::run);
        } finally {
            running.set(null);
        }
        return Futures.await(own);
    }

    /** Returns a result that is at most a few seconds old. Blocks. */
    List<DatedProblem> readRecent() {
        return Math.abs(clock.millis() - latestMillis) < RECENT_MILLIS ? latest : refresh();
    }

    /** Returns the result of the last round, without waiting. */
    public List<DatedProblem> latest() {
        return latest;
    }

    /** Returns when the last round ended; 0 before the first. */
    public long latestMillis() {
        return latestMillis;
    }

    private List<DatedProblem> collect() {
        long now = clock.millis();
        List<OpenProblem> found = source.find(now);
        Map<String, Long> stored = new HashMap<>();
        for (KeyValue each : store.range(DatedProblem.STORED, ReadLevel.STALE)) {
            DatedProblem known = DatedProblem.decode(each);
            stored.put(known.problem().id(), known.sinceMillis());
        }
        Map<String, Map<String, DatedProblem>> byCode = new LinkedHashMap<>();
        for (OpenProblem each : found) {
            long since = stored.getOrDefault(each.id(), firstSeen.note(each.id(), now));
            // Several nodes can report the same problem.
            byCode.computeIfAbsent(each.finding().code(), code -> new LinkedHashMap<>())
                    .putIfAbsent(each.id(), new DatedProblem(each, since));
        }
        firstSeen.endRound();
        latest = byCode.values().stream()
                .flatMap(group -> group.values().stream())
                .sorted(Comparator.comparing(each -> each.problem().finding().severity()))
                .toList();
        latestMillis = clock.millis();
        return latest;
    }

    /** Writes the number of lasting problems for each code in the list. */
    public void writeTo(MetricsText out) {
        long now = latestMillis;
        Map<String, Integer> counts = new TreeMap<>(Map.of(ProblemSources.NOT_CHECKED, 0));
        for (DatedProblem each : latest)
            counts.merge(each.problem().finding().code(), each.isLasting(now) ? 1 : 0, Integer::sum);
        var family = out.family("attune_problems", "gauge", "Problems that have lasted for two minutes");
        counts.forEach((code, count) -> family.sample(MetricsText.label("code", code), count));
    }
}
