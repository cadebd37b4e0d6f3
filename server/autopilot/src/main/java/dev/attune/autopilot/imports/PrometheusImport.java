package dev.attune.autopilot.imports;

import dev.attune.api.health.Finding;
import dev.attune.autopilot.prometheus.PrometheusClient;
import dev.attune.autopilot.prometheus.ResponseBudget;
import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.MetricCoverage;
import dev.attune.autopilot.signals.MetricImport;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.signals.series.Steps;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when Prometheus is read: twice per step for each application that a write or a listing has just needed, and otherwise never. It also
 * knows when that has failed. Thread-safe.
 */
public final class PrometheusImport implements MetricImport, ProblemSource {
    private static final Logger LOG = LoggerFactory.getLogger(PrometheusImport.class);
    private static final int FOLLOWED_STEPS = 3;
    private static final int READS_MAX = 8;
    private static final int GAP_STEPS = 2;
    private static final long GAP_MILLIS_MIN = 3_000;
    private static final long PROBLEM_MILLIS = 300_000;
    private static final Duration RESPONSE_BUDGET = Duration.ofMillis(1_700);
    private static final String SLOW = "Prometheus has not responded in time";

    private final LeaderSignalStore signals;
    private final PrometheusClient prometheus;
    private final Executor workers;
    private final Clock clock;
    private final Steps steps;
    // The fields below, and those of the sessions, are guarded by this.
    private final Map<SignalScope, Session> sessions = new HashMap<>();
    // The last failure of each server, until it responds again.
    private final Map<String, Failure> failures = new TreeMap<>();
    // Those whose present read has exceeded its budget.
    private final Set<Session> overdue = new HashSet<>();
    private int reads;

    /** @param refused the application whose query the server has refused; null if the server has failed as a whole */
    private record Failure(String reason, @Nullable SignalScope refused, long atMillis) {}

    /** The time for which one application is imported. */
    private final class Session {
        final SignalScope scope;
        final ApplicationImport source;
        final long leaderSinceMillis = signals.sinceMillis();
        final CompletableFuture<Void> firstRead = new CompletableFuture<>();
        // Completes with the first read, or before it if Prometheus is slow.
        final CompletableFuture<Void> prepared = new CompletableFuture<>();
        volatile boolean isOver;
        boolean isReading;
        // Whether the last read has failed because of the query, so that a retry would fail too.
        boolean isRefused;
        long untilMillis;
        long startedMillis;
        long succeededMillis;
        long gapEndMillis;
        String failure = SLOW;
        String gapReason = SLOW;
        String loggedFailure = "";

        @Nullable MetricCoverage coverage;

        Session(SignalScope scope) {
            this.scope = scope;
            this.source = new ApplicationImport(scope, signals, prometheus, workers, () -> !isOver);
        }

        boolean isInGap(long nowMillis) {
            return coverage == null || nowMillis - succeededMillis > Math.max(GAP_MILLIS_MIN, steps.times(GAP_STEPS));
        }

        void endFirstRead() {
            firstRead.complete(null);
            prepared.complete(null);
        }

        void logFailure(String reason) {
            if (!reason.equals(loggedFailure))
                LOG.warn("event=prometheus-import-failed application={} reason=\"{}\"", scope, reason);
            loggedFailure = reason;
        }

        boolean isDue(long nowMillis) {
            return !isReading && steps.at(2 * nowMillis) > steps.at(2 * startedMillis);
        }
    }

    public PrometheusImport(LeaderSignalStore signals, PrometheusClient prometheus, Executor workers, Clock clock) {
        this.signals = signals;
        this.prometheus = prometheus;
        this.workers = workers;
        this.clock = clock;
        this.steps = signals.steps();
    }

    @Override
    public boolean covers(SignalScope scope, long nowMillis) {
        return prometheus.findServer(scope.environment()).isPresent() && signals.sendsNothing(scope, nowMillis);
    }

    @Override
    public boolean follow(SignalScope scope, long nowMillis) {
        return open(scope, nowMillis).map(each -> each.firstRead.isDone()).orElse(true);
    }

    private synchronized Optional<Session> open(SignalScope scope, long nowMillis) {
        Session session = findSession(scope);
        if (session == null) {
            if (!covers(scope, nowMillis) || signals.listNames(scope).isEmpty()) return Optional.empty();
            session = new Session(scope);
            sessions.put(scope, session);
        }
        session.untilMillis = nowMillis + Math.max(GAP_MILLIS_MIN, steps.times(FOLLOWED_STEPS));
        if (session.startedMillis == 0) startDueReads();
        return Optional.of(session);
    }

    /** Returns null also if the application has begun to send its own metrics, or if the leader has changed. */
    private @Nullable Session findSession(SignalScope scope) {
        Session session = sessions.get(scope);
        if (session == null || (session.leaderSinceMillis == signals.sinceMillis() && covers(scope, clock.millis())))
            return session;
        end(session);
        return null;
    }

    private void end(Session session) {
        session.isOver = true;
        sessions.remove(session.scope);
        session.endFirstRead();
        signals.endImport(session.scope, clock.millis());
    }

    @Override
    public synchronized CompletableFuture<Void> prepare(Collection<SignalScope> scopes, long nowMillis) {
        List<Session> needed =
                scopes.stream().flatMap(each -> open(each, nowMillis).stream()).toList();
        releaseQueued();
        // One write asks several times, at last for more applications, and must wait for a slow Prometheus only once.
        if (needed.stream().anyMatch(overdue::contains) && needed.stream().allMatch(each -> each.isInGap(nowMillis)))
            return CompletableFuture.completedFuture(null);
        return CompletableFuture.allOf(
                needed.stream().map(each -> each.prepared).toArray(CompletableFuture[]::new));
    }

    private synchronized void noteOverdue(Session session) {
        if (!session.isReading) return;
        overdue.add(session);
        if (session.prepared.complete(null)) session.logFailure(SLOW);
        releaseQueued();
    }

    /** Nobody waits for a read that is queued behind slow ones only. */
    private void releaseQueued() {
        if (overdue.size() == READS_MAX) List.copyOf(sessions.values()).forEach(each -> each.prepared.complete(null));
    }

    /** Starts the reads that are due, and does not wait for them. Call it about once a second. */
    public synchronized void runRound() {
        for (SignalScope scope : List.copyOf(sessions.keySet())) {
            Session session = findSession(scope);
            if (session != null && session.untilMillis < clock.millis()) end(session);
        }
        startDueReads();
    }

    synchronized boolean isReading() {
        return reads > 0;
    }

    private void startDueReads() {
        long now = clock.millis();
        List<Session> due = sessions.values().stream()
                .filter(each -> each.isDue(now))
                .sorted(Comparator.comparingLong(each -> each.startedMillis))
                .limit(READS_MAX - reads)
                .toList();
        reads += due.size();
        for (Session each : due) {
            each.isReading = true;
            each.startedMillis = now;
        }
        due.forEach(each -> read(each, now));
    }

    private void read(Session session, long nowMillis) {
        boolean replays = session.isInGap(nowMillis);
        ResponseBudget budget = new ResponseBudget(RESPONSE_BUDGET, () -> noteOverdue(session));
        var unused = CompletableFuture.supplyAsync(
                        () -> session.source.read(replays, budget, nowMillis), Thread::startVirtualThread)
                .whenComplete((coverage, failure) -> finish(session, coverage, failure));
    }

    private synchronized void finish(Session session, @Nullable MetricCoverage coverage, @Nullable Throwable failure) {
        long now = clock.millis();
        String server =
                prometheus.findServer(session.scope.environment()).orElseThrow().toString();
        session.isRefused = failure != null
                && Problems.unwrap(failure) instanceof AttuneException cause
                && (cause.code() == ErrorCode.INVALID_ARGUMENT || cause.code() == ErrorCode.TOO_LARGE);
        if (failure == null) {
            if (session.firstRead.isDone() && session.isInGap(now)) {
                session.gapEndMillis = now;
                session.gapReason = session.failure;
            }
            session.coverage = coverage;
            session.succeededMillis = now;
            session.failure = SLOW;
            session.loggedFailure = "";
            failures.computeIfPresent(
                    server, (_, last) -> last.refused == null || last.refused.equals(session.scope) ? null : last);
        } else if (Problems.unwrap(failure) instanceof AttuneException known) {
            session.failure = String.valueOf(known.getMessage());
            session.logFailure(session.failure);
            if (known.code() == ErrorCode.UNAVAILABLE) failures.put(server, new Failure(session.failure, null, now));
            if (known.code() == ErrorCode.INVALID_ARGUMENT)
                failures.put(server, new Failure(session.failure, session.scope, now));
        } else {
            LOG.warn("event=prometheus-import-failed application={}", session.scope, failure);
            session.failure = "the result of Prometheus could not be read";
        }
        session.isReading = false;
        overdue.remove(session);
        reads--;
        session.endFirstRead();
        startDueReads();
    }

    @Override
    public synchronized Optional<MetricCoverage> readCoverage(SignalScope scope) {
        Session session = findSession(scope);
        if (session == null) return Optional.empty();
        return session.isInGap(clock.millis())
                ? Optional.of(
                        new MetricCoverage(Set.of(), List.of(), List.of(), session.failure, !session.isRefused, true))
                : Optional.ofNullable(session.coverage);
    }

    @Override
    public synchronized long readDelayMillis(SignalScope scope) {
        Session session = findSession(scope);
        return session == null ? 0 : session.source.delayMillis();
    }

    @Override
    public synchronized Optional<String> findGap(SignalScope scope, long sinceMillis, long nowMillis) {
        Session session = findSession(scope);
        if (session == null) return Optional.empty();
        if (session.isInGap(nowMillis)) return Optional.of(session.failure);
        return session.gapEndMillis > sinceMillis ? Optional.of(session.gapReason) : Optional.empty();
    }

    @Override
    public synchronized List<OpenProblem> find(long nowMillis) {
        failures.values().removeIf(each -> each.atMillis < nowMillis - PROBLEM_MILLIS);
        return failures.entrySet().stream()
                .map(each -> new OpenProblem(
                        ProblemScope.CLUSTER,
                        Finding.advice(
                                "prometheus-failing",
                                each.getKey(),
                                "Writes to applications that send no metrics are not judged: " + each.getValue().reason
                                        + ".",
                                "Check that the leader can query " + each.getKey() + ".")))
                .toList();
    }
}
