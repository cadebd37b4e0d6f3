package dev.attune.autopilot.prometheus;

import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.http.Problems;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.services.base.concurrent.Futures;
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
    private final Executor tasks;
    private final Clock clock;
    private final MemoryPool memory;
    private final Set<Poll> inFlight = ConcurrentHashMap.newKeySet();
    private final Set<Poll> startedInStep = new HashSet<>();
    private long step = Long.MIN_VALUE;

    public ExternalQueryPoller(
            LeaderSignalStore signals,
            PrometheusClient prometheus,
            AlertService alerts,
            Executor tasks,
            Clock clock,
            MemoryPool memory) {
        this.memory = memory;
        this.signals = signals;
        this.prometheus = prometheus;
        this.alerts = alerts;
        this.tasks = tasks;
        this.clock = clock;
    }

    private record Poll(SignalScope scope, ExternalQuery query) {}

    /** Starts the polls that are due, and does not wait for their results. Call it about once a second. */
    public synchronized void pollDue() {
        long now = clock.millis();
        if (signals.steps().at(now) != step) startedInStep.clear();
        step = signals.steps().at(now);
        for (SignalScope scope : signals.applications()) {
            for (ExternalQuery query :
                    signals.ask(scope, now, view -> view.store().external().listRegistered(now))) {
                Poll poll = new Poll(scope, query);
                if (inFlight.size() >= IN_FLIGHT_MAX) return;
                if (startedInStep.add(poll) && inFlight.add(poll)) tasks.execute(() -> run(poll));
            }
        }
    }

    private void run(Poll poll) {
        try {
            record(poll, read(poll, signals.fleet(poll.scope).cohorts().keySet()));
        } catch (RuntimeException e) {
            String reason = "the poll failed: " + Problems.unwrap(e).getMessage();
            record(poll, new Reading(Double.NaN, 0, 0, reason));
        } finally {
            inFlight.remove(poll);
        }
    }

    /** Starts a query at once, on any node, and does not record its result. */
    CompletableFuture<Reading> fetch(SignalScope scope, ExternalQuery query, Set<String> instances) {
        return CompletableFuture.supplyAsync(() -> read(new Poll(scope, query), instances), tasks);
    }

    private Reading read(Poll poll, Set<String> instances) {
        if (poll.query.source() == ExternalQuery.Source.ALERT_RULE)
            return new AlertReader(alerts, prometheus).readRule(poll.scope, poll.query, signals.listConnected());
        if (poll.query.source() == ExternalQuery.Source.ALERTMANAGER)
            return new AlertReader(alerts, prometheus).read(poll.scope, poll.query.text());

        Map<String, String> values = Map.of("instances", PromQlTemplate.matchAny(instances));
        long length = PromQlTemplate.measureFilled(poll.query.text(), values)
                + PromQlTemplate.measureFilled(poll.query.presence(), values);
        Reservation held = memory.reserve(CHARACTER_BYTES * length);
        try (held) {
            if (poll.query.presence().isEmpty())
                return prometheus.query(poll.scope, poll.query, instances).reading();
            var presence = new ExternalQuery(poll.query.source(), poll.query.presence(), poll.query.atMillis(), "");
            var search = CompletableFuture.supplyAsync(() -> prometheus.query(poll.scope, presence, instances), tasks);
            Reading reading =
                    prometheus.query(poll.scope, poll.query, instances).reading();
            PrometheusResponse found = Futures.await(search);
            if (found.failed()) return found.reading();
            return found.reading().isMissing() ? new Reading(Double.NaN, 0, 0, NO_SERIES) : reading;
        }
    }

    private void record(Poll poll, Reading reading) {
        long now = clock.millis();
        signals.ask(poll.scope, now, view -> {
            view.store().external().record(poll.query, now, reading);
            return reading;
        });
    }
}
