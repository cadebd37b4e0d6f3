package dev.attune.autopilot.prometheus;

import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.http.Problems;
import dev.attune.http.memory.MemoryPool;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.PromQlTemplate;
import dev.attune.signals.series.Reading;
import java.time.Clock;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Runs each registered external query once per metric step and records the result. Runs on the leader. */
public final class ExternalQueryPoller {
    static final String NO_SERIES =
            "Prometheus has no series of the query's metrics for these instances; check the metric names, and that the label holds the instance id";

    private static final int IN_FLIGHT_MAX = 256;
    // The filled query, its URL encoding, and the buffers of the request.
    private static final int CHARACTER_BYTES = 4;

    private final LeaderSignalStore signals;
    private final PrometheusClient prometheus;
    private final AlertService alerts;
    private final Executor workers;
    private final Clock clock;
    private final MemoryPool memory;
    private final Set<Poll> inFlight = ConcurrentHashMap.newKeySet();
    private final Set<Poll> startedInStep = new HashSet<>();
    private long step = Long.MIN_VALUE;

    public ExternalQueryPoller(
            LeaderSignalStore signals,
            PrometheusClient prometheus,
            AlertService alerts,
            Executor workers,
            Clock clock,
            MemoryPool memory) {
        this.memory = memory;
        this.signals = signals;
        this.prometheus = prometheus;
        this.alerts = alerts;
        this.workers = workers;
        this.clock = clock;
    }

    private record Poll(SignalScope scope, ExternalQuery query) {}

    /** Starts the polls that are due, and does not wait for their results. Call it about once a second. */
    public CompletableFuture<Void> pollDue() {
        return CompletableFuture.runAsync(this::startPolls, workers);
    }

    private synchronized void startPolls() {
        long now = clock.millis();
        if (signals.steps().at(now) != step) startedInStep.clear();
        step = signals.steps().at(now);
        for (SignalScope scope : signals.applications()) {
            for (ExternalQuery query :
                    signals.ask(scope, now, view -> view.store().external().listRegistered(now))) {
                Poll poll = new Poll(scope, query);
                if (inFlight.size() >= IN_FLIGHT_MAX) return;
                if (startedInStep.add(poll) && inFlight.add(poll)) start(poll);
            }
        }
    }

    private void start(Poll poll) {
        CompletableFuture.completedFuture(poll)
                .thenCompose(
                        _ -> fetch(poll, signals.fleet(poll.scope).cohorts().keySet()))
                .exceptionally(failure -> new Reading(
                        Double.NaN,
                        0,
                        0,
                        "the poll failed: " + Problems.unwrap(failure).getMessage()))
                .thenAcceptAsync(reading -> record(poll, reading), workers)
                .whenComplete((done, failure) -> inFlight.remove(poll));
    }

    /** Runs a query at once, on any node, and does not record its result. */
    CompletableFuture<Reading> fetch(SignalScope scope, ExternalQuery query, Set<String> instances) {
        return fetch(new Poll(scope, query), instances);
    }

    private CompletableFuture<Reading> fetch(Poll poll, Set<String> instances) {
        if (poll.query.source() == ExternalQuery.Source.ALERT_RULE)
            return new AlertReader(alerts, prometheus).readRule(poll.scope, poll.query, signals.listConnected());
        if (poll.query.source() == ExternalQuery.Source.ALERTMANAGER)
            return new AlertReader(alerts, prometheus).read(poll.scope, poll.query.text());

        Map<String, String> values = Map.of("instances", PromQlTemplate.matchAny(instances));
        long length = PromQlTemplate.measureFilled(poll.query.text(), values)
                + PromQlTemplate.measureFilled(poll.query.presence(), values);
        return memory.during(CHARACTER_BYTES * length, () -> queryPrometheus(poll, instances));
    }

    private CompletableFuture<Reading> queryPrometheus(Poll poll, Set<String> instances) {
        CompletableFuture<Reading> result =
                prometheus.query(poll.scope, poll.query, instances).thenApply(PrometheusResponse::reading);
        if (poll.query.presence().isEmpty()) return result;
        var presence = new ExternalQuery(poll.query.source(), poll.query.presence(), poll.query.atMillis(), "");
        return result.thenCombine(prometheus.query(poll.scope, presence, instances), (reading, found) -> {
            if (found.failed()) return found.reading();
            return found.reading().isMissing() ? new Reading(Double.NaN, 0, 0, NO_SERIES) : reading;
        });
    }

    private void record(Poll poll, Reading reading) {
        long now = clock.millis();
        signals.ask(poll.scope, now, view -> {
            view.store().external().record(poll.query, now, reading);
            return reading;
        });
    }
}
