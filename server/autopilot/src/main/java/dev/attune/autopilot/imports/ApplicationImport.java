package dev.attune.autopilot.imports;

import dev.attune.autopilot.prometheus.PrometheusClient;
import dev.attune.autopilot.prometheus.RawSeries;
import dev.attune.autopilot.prometheus.ResponseBudget;
import dev.attune.autopilot.signals.ImportedReport;
import dev.attune.autopilot.signals.InstanceNames;
import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.MetricCoverage;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.concurrent.BlockingCalls;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Copies the work of one application from Prometheus to the leader's store. Its reads must not overlap. */
final class ApplicationImport {
    static final int SERIES_MAX = 10_000;

    // Of a fleet with more series, only some instances are read.
    private static final int SAMPLED_SERIES = 2_000;
    private static final int SAMPLED_INSTANCES_MIN = 3;
    private static final int DELAY_STEPS_MAX = 18;
    // A busy server stores a scrape this much later.
    private static final long JITTER_MILLIS = 5_000;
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
    private boolean knowsDelay;
    private long intervalMillis;
    // Whether the last read found a sample that was not overdue.
    private boolean wasCurrent;
    private volatile long delayMillis;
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
     * Reads the new samples; blocks. Fails with an {@link AttuneException} whose message says what went wrong.
     *
     * @param replays whether it reads the past too, and replaces what the store has
     */
    MetricCoverage read(boolean replays, ResponseBudget budget, long nowMillis) {
        WorkQueries queries = new WorkQueries(signals.listOwnTimers(scope));
        List<InstanceNames> instances = signals.listNames(scope);
        boolean isCurrent =
                !replays && instances.equals(matchedInstances) && nowMillis < matchedMillis + steps.times(MATCH_STEPS);
        if (!isCurrent) match(queries, instances, budget, nowMillis);
        List<RawSeries> series = readSamples(queries, replays, budget, nowMillis);
        return BlockingCalls.runOn(workers, () -> ingest(series, replays, nowMillis));
    }

    /** Returns by how much the reports are moved to the present, because their samples arrive that late. Thread-safe. */
    long delayMillis() {
        return delayMillis;
    }

    /** Runs one query after the other. */
    private List<RawSeries> select(List<String> queries, ResponseBudget budget, long atMillis) {
        // The results of two queries can overlap.
        Map<Map<String, String>, RawSeries> all = new LinkedHashMap<>();
        for (String query : queries)
            for (RawSeries each : prometheus.select(scope.environment(), query, atMillis, budget, workers))
                all.putIfAbsent(each.labels(), each);
        return List.copyOf(all.values());
    }

    private void match(WorkQueries work, List<InstanceNames> instances, ResponseBudget budget, long nowMillis) {
        Map<ScrapedProcess, Set<String>> processes = new HashMap<>();
        Map<Map<String, String>, Integer> series = new HashMap<>();
        for (RawSeries each : select(work.findProcesses(scope.application(), instances), budget, nowMillis)) {
            ScrapedProcess process = ScrapedProcess.of(each.labels());
            processes
                    .computeIfAbsent(process, absent -> new HashSet<>())
                    .addAll(ScrapedProcess.listApplications(each.labels()));
            each.points().forEach(point -> series.merge(process.selectShared(), 2 * (int) point.value(), Integer::sum));
        }
        AddressSearch search = new AddressSearch(
                queries -> select(queries, budget, nowMillis),
                () -> prometheus.listTargets(scope.environment(), budget, workers));
        if (findMatches(processes).matched().size() != instances.size()) processes = search.complete(processes);
        assign(processes, instances, each -> series.getOrDefault(each.selectShared(), 0));
        matchedInstances = instances;
        matchedMillis = nowMillis;
    }

    private TargetMatcher.Result findMatches(Map<ScrapedProcess, Set<String>> processes) {
        return BlockingCalls.runOn(workers, () -> new TargetMatcher(listRivals()).match(scope, processes));
    }

    private void assign(
            Map<ScrapedProcess, Set<String>> processes,
            List<InstanceNames> instances,
            ToIntFunction<ScrapedProcess> countSeries) {
        matches = findMatches(processes);
        // A process that hangs fails its scrapes, and must stay matched.
        Set<String> connected = instances.stream().map(InstanceNames::id).collect(Collectors.toSet());
        histories.entrySet().removeIf(each -> {
            ScrapedProcess known = each.getValue().process();
            ScrapedProcess matched = matches.matched().get(each.getKey());
            return !connected.contains(each.getKey())
                    || (matched == null
                            ? processes.containsKey(known)
                            : !matched.labels().equals(known.labels()));
        });
        boolean readsAll =
                matches.matched().values().stream().mapToInt(countSeries).sum() <= SERIES_MAX;
        seriesCount = histories.values().stream()
                .map(ScrapeHistory::process)
                .mapToInt(countSeries)
                .sum();
        matches.matched().forEach((id, process) -> {
            boolean isRead = readsAll || seriesCount < SAMPLED_SERIES || histories.size() < SAMPLED_INSTANCES_MIN;
            if (isRead && histories.putIfAbsent(id, new ScrapeHistory(id, process)) == null)
                seriesCount += countSeries.applyAsInt(process);
        });
    }

    private List<InstanceNames> listRivals() {
        return signals.listConnected().stream()
                .filter(each ->
                        prometheus.findServer(each.environment()).equals(prometheus.findServer(scope.environment())))
                .flatMap(each -> signals.listNames(each).stream())
                .toList();
    }

    private List<RawSeries> readSamples(WorkQueries queries, boolean replays, ResponseBudget budget, long nowMillis) {
        if (histories.isEmpty()) return List.of();
        if (seriesCount > SERIES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "Prometheus has " + seriesCount + " series of its work (expected: <= " + SERIES_MAX + ")");
        long atMillis = nowMillis - delayMillis;
        long windowMillis = replays
                ? steps.times(Math.max(PAST_STEPS_MIN, Math.min(PAST_STEPS_MAX, PAST_SAMPLES / (seriesCount + 1))))
                : Math.max(nowMillis - readMillis, measureSilence(atMillis)) + steps.times(LATE_STEPS);
        List<ScrapedProcess> processes =
                histories.values().stream().map(ScrapeHistory::process).toList();
        readsCalls |= replays;
        try {
            return select(queries.readSamples(processes, windowMillis, readsCalls), budget, atMillis);
        } catch (AttuneException e) {
            if (!readsCalls || e.code() != ErrorCode.TOO_LARGE) throw e;
            // Many callees must not cost the application's own work.
            readsCalls = false;
            return select(queries.readSamples(processes, windowMillis, false), budget, atMillis);
        }
    }

    /** Returns how far back the samples may lie that are still missing. */
    private long measureSilence(long atMillis) {
        return histories.values().stream()
                .mapToLong(each -> atMillis - each.lastMillis())
                .filter(each -> each <= steps.times(DELAY_STEPS_MAX))
                .max()
                .orElse(0);
    }

    private MetricCoverage ingest(List<RawSeries> series, boolean replays, long nowMillis) {
        if (!replays && !knowsDelay && intervalMillis > 0) throw describeSilence();
        if (replays) histories.replaceAll((id, each) -> new ScrapeHistory(id, each.process()));
        Map<Map<String, String>, List<RawSeries>> byProcess = series.stream()
                .collect(Collectors.groupingBy(
                        each -> ScrapedProcess.of(each.labels()).selectShared()));
        Function<ScrapeHistory, List<RawSeries>> own =
                each -> byProcess.getOrDefault(each.process().selectShared(), List.of());
        if (!knowsDelay)
            measureDelay(histories.values().stream().map(each -> each.listScrapes(own.apply(each))), nowMillis);
        List<ImportedReport> reports = new ArrayList<>();
        Set<String> heard = new HashSet<>();
        histories.forEach((id, each) -> {
            reports.addAll(each.read(own.apply(each), delayMillis));
            if (each.lastMillis() + delayMillis >= nowMillis - steps.times(SILENT_STEPS_MAX)) heard.add(id);
        });
        reports.sort(Comparator.comparingLong(ImportedReport::atMillis));
        if (isWanted.getAsBoolean() && !reports.isEmpty()) signals.importReports(scope, reports, replays, nowMillis);
        readMillis = nowMillis;
        wasCurrent &= !replays;
        requireArrivals(nowMillis);
        return new MetricCoverage(heard, describe(matches.unmatched()), describe(matches.ambiguous()), "", false, true);
    }

    /** The silence of all processes at once is a gap, and no harm. The delay may have grown, so the replay after the gap measures it again. */
    private void requireArrivals(long nowMillis) {
        long dueMillis = nowMillis - delayMillis - intervalMillis - Math.max(JITTER_MILLIS, steps.millis());
        boolean isCurrent = histories.values().stream().anyMatch(each -> each.lastMillis() >= dueMillis);
        boolean hasStopped = wasCurrent && !isCurrent && knowsDelay && !histories.isEmpty();
        wasCurrent = isCurrent;
        if (!hasStopped) return;
        knowsDelay = false;
        throw describeSilence();
    }

    private static AttuneException describeSilence() {
        return new AttuneException(ErrorCode.FAILED_PRECONDITION, "its samples have stopped arriving in Prometheus");
    }

    /** Samples are late if most processes lack a scrape that was due. The newest sample of all shows by how much. */
    private void measureDelay(Stream<NavigableSet<Long>> scrapes, long nowMillis) {
        List<NavigableSet<Long>> known = scrapes.filter(each -> each.size() > 1).toList();
        if (known.isEmpty()) return;
        ToLongFunction<NavigableSet<Long>> interval = each -> (each.last() - each.first()) / (each.size() - 1);
        long late = known.stream()
                .filter(each -> nowMillis > each.last() + interval.applyAsLong(each) + JITTER_MILLIS)
                .count();
        long age =
                nowMillis - known.stream().mapToLong(NavigableSet::last).max().orElseThrow();
        if (age > steps.times(DELAY_STEPS_MAX))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "its newest samples in Prometheus are " + age / 1_000 + " s old (expected: <= "
                            + steps.times(DELAY_STEPS_MAX) / 1_000 + " s)");
        knowsDelay = true;
        intervalMillis = known.stream().mapToLong(interval).max().orElseThrow();
        delayMillis = 2 * late > known.size() ? Math.max(0, age) : 0;
    }

    private static List<String> describe(List<ScrapedProcess> processes) {
        return processes.stream().map(ScrapedProcess::describe).toList();
    }
}
