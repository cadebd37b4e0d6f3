package dev.attune.autopilot.imports;

import dev.attune.autopilot.prometheus.PrometheusClient;
import dev.attune.autopilot.prometheus.RawSeries;
import dev.attune.autopilot.prometheus.ResponseBudget;
import dev.attune.autopilot.signals.ImportedReport;
import dev.attune.autopilot.signals.InstanceNames;
import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.MetricCoverage;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Copies the work of one application from Prometheus to the leader's store. Its reads must not overlap. */
final class ApplicationImport {
    static final int SERIES_MAX = 10_000;

    private static final int MATCH_STEPS = 3;
    // A sample has the time at which its scrape began, and appears when that has ended.
    private static final int LATE_STEPS = 3;
    private static final int SILENT_STEPS_MAX = 9;
    // The reference of a write needs 12 minutes. Incidents and silence are compared with an hour.
    private static final int PAST_STEPS_MIN = 72;
    private static final int PAST_STEPS_MAX = 378;
    private static final int PAST_SAMPLES = 100_000;

    private final SignalScope scope;
    private final LeaderSignalStore signals;
    private final PrometheusClient prometheus;
    private final Executor workers;
    private final BooleanSupplier isWanted;
    private final Steps steps;
    private final Map<String, ScrapeHistory> histories = new HashMap<>();
    private TargetMatcher.Result matches = TargetMatcher.Result.NONE;
    private List<InstanceNames> matchedInstances = List.of();
    private long matchedMillis;
    private long readMillis;
    private int seriesCount;
    private boolean readsCalls = true;

    ApplicationImport(
            SignalScope scope,
            LeaderSignalStore signals,
            PrometheusClient prometheus,
            Executor workers,
            BooleanSupplier isWanted) {
        this.scope = scope;
        this.signals = signals;
        this.prometheus = prometheus;
        this.workers = workers;
        this.isWanted = isWanted;
        this.steps = signals.steps();
    }

    /**
     * Reads the new samples. Fails with an {@link AttuneException} whose message says what went wrong.
     *
     * @param replays whether it reads the past too, and replaces what the store has
     */
    CompletableFuture<MetricCoverage> read(boolean replays, ResponseBudget budget, long nowMillis) {
        WorkQueries queries = new WorkQueries(signals.listOwnTimers(scope));
        List<InstanceNames> instances = signals.listNames(scope);
        boolean isCurrent =
                !replays && instances.equals(matchedInstances) && nowMillis < matchedMillis + steps.times(MATCH_STEPS);
        CompletableFuture<Void> matching = isCurrent
                ? CompletableFuture.completedFuture(null)
                : select(queries.findProcesses(scope.application(), instances), budget, nowMillis)
                        .thenAccept(found -> match(found, instances, nowMillis));
        return matching.thenCompose(matched -> readSamples(queries, replays, budget, nowMillis))
                .thenApplyAsync(series -> ingest(series, replays, nowMillis), workers);
    }

    private CompletableFuture<List<RawSeries>> select(String query, ResponseBudget budget, long nowMillis) {
        return prometheus.select(scope.environment(), query, nowMillis, budget, workers);
    }

    private void match(List<RawSeries> found, List<InstanceNames> instances, long nowMillis) {
        Map<ScrapedProcess, Set<String>> processes = new HashMap<>();
        Map<ScrapedProcess, Double> timers = new HashMap<>();
        for (RawSeries each : found) {
            ScrapedProcess process = ScrapedProcess.of(each.labels());
            processes
                    .computeIfAbsent(process, absent -> new HashSet<>())
                    .addAll(ScrapedProcess.listApplications(each.labels()));
            each.points().forEach(point -> timers.merge(process, point.value(), Double::sum));
        }
        matches = new TargetMatcher(listRivals()).match(scope, processes);
        // A process that hangs fails its scrapes, and must stay matched.
        Set<String> connected = instances.stream().map(InstanceNames::id).collect(Collectors.toSet());
        histories
                .entrySet()
                .removeIf(each -> !connected.contains(each.getKey())
                        || (!each.getValue().process().equals(matches.matched().get(each.getKey()))
                                && (matches.matched().containsKey(each.getKey())
                                        || processes.containsKey(each.getValue().process()))));
        matches.matched().forEach((id, process) -> histories.putIfAbsent(id, new ScrapeHistory(id, process)));
        seriesCount = (int) matches.matched().values().stream()
                .mapToDouble(each -> 2 * timers.getOrDefault(each, 0.0))
                .sum();
        matchedInstances = instances;
        matchedMillis = nowMillis;
    }

    private List<InstanceNames> listRivals() {
        return signals.listConnected().stream()
                .filter(each ->
                        prometheus.findServer(each.environment()).equals(prometheus.findServer(scope.environment())))
                .flatMap(each -> signals.listNames(each).stream())
                .toList();
    }

    private CompletableFuture<List<RawSeries>> readSamples(
            WorkQueries queries, boolean replays, ResponseBudget budget, long nowMillis) {
        if (histories.isEmpty()) return CompletableFuture.completedFuture(List.of());
        if (seriesCount > SERIES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "Prometheus has " + seriesCount + " series of its work (expected: <= " + SERIES_MAX + ")");
        long windowMillis = replays
                ? steps.times(Math.max(PAST_STEPS_MIN, Math.min(PAST_STEPS_MAX, PAST_SAMPLES / (seriesCount + 1))))
                : nowMillis - readMillis + steps.times(LATE_STEPS);
        List<ScrapedProcess> processes =
                histories.values().stream().map(ScrapeHistory::process).toList();
        readsCalls |= replays;
        return select(queries.readSamples(processes, windowMillis, readsCalls), budget, nowMillis)
                .exceptionallyCompose(failure -> {
                    if (!readsCalls || !isTooLarge(failure)) return CompletableFuture.failedFuture(failure);
                    // Many callees must not cost the application's own work.
                    readsCalls = false;
                    return select(queries.readSamples(processes, windowMillis, false), budget, nowMillis);
                });
    }

    private static boolean isTooLarge(Throwable failure) {
        return Problems.unwrap(failure) instanceof AttuneException known && known.code() == ErrorCode.TOO_LARGE;
    }

    private MetricCoverage ingest(List<RawSeries> series, boolean replays, long nowMillis) {
        if (replays) histories.replaceAll((id, each) -> new ScrapeHistory(id, each.process()));
        Map<ScrapedProcess, List<RawSeries>> byProcess =
                series.stream().collect(Collectors.groupingBy(each -> ScrapedProcess.of(each.labels())));
        List<ImportedReport> reports = new ArrayList<>();
        Set<String> heard = new HashSet<>();
        histories.forEach((id, each) -> {
            reports.addAll(each.read(byProcess.getOrDefault(each.process(), List.of())));
            if (each.lastMillis() >= nowMillis - steps.times(SILENT_STEPS_MAX)) heard.add(id);
        });
        reports.sort(Comparator.comparingLong(ImportedReport::atMillis));
        if (isWanted.getAsBoolean() && !reports.isEmpty()) signals.importReports(scope, reports, replays, nowMillis);
        readMillis = nowMillis;
        return new MetricCoverage(heard, describe(matches.unmatched()), describe(matches.ambiguous()), "", true);
    }

    private static List<String> describe(List<ScrapedProcess> processes) {
        return processes.stream().map(ScrapedProcess::describe).toList();
    }
}
