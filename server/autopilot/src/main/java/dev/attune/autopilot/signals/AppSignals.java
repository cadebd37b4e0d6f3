package dev.attune.autopilot.signals;

import dev.attune.config.record.Excerpts;
import dev.attune.health.flags.FlagLog;
import dev.attune.health.verdict.NewErrors;
import dev.attune.health.verdict.StageEvidence.NewError;
import dev.attune.health.work.Conventions;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.TrafficRecorder;
import dev.attune.health.work.WorkTimer;
import dev.attune.model.flags.FlagReport;
import dev.attune.model.signal.LogLine;
import dev.attune.model.signal.Measurement;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.Eviction;
import dev.attune.signals.series.RequestMetric;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SampleOutcome;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.SignalStore.Plausible;
import dev.attune.signals.series.SignalStore.Room;
import dev.attune.signals.series.Steps;
import dev.attune.signals.template.LogSignals;
import dev.attune.signals.template.LogTemplate;
import dev.attune.signals.template.LogTemplates;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One application's metrics and logs on the leader. Guarded by its own monitor, and does no I/O. A call can wait for a
 * query that holds the monitor, up to the {@link QueryTimeout}.
 */
final class AppSignals {
    /** For this long, the doctor reports a loss. */
    static final long DROPPED_MILLIS = 300_000;

    private static final long LINE_AGE_MILLIS_MAX = 600_000;
    private static final long LINE_FUTURE_MILLIS_MAX = 120_000;
    private static final int SOURCES_MAX = 2_000;
    private static final long SILENT_MILLIS = 3_600_000;
    // Senders commonly report once a minute or more often.
    private static final int SILENT_STEPS_MAX = 9;
    private static final int WATCHES_MAX = 32;
    private static final int AMBIGUOUS_MAX = 20;
    private static final int BASE_BYTES = 8 << 10;
    private static final int SOURCE_BYTES = 400;

    private static final int LOG_COUNTER_BYTES = 200;
    private static final int TEMPLATE_EXCERPT_LENGTH = 120;
    private static final String VERSION = "service.version";

    private final String name;
    private final long sinceMillis;
    private final SignalStore store;
    private final LogTemplates templates;
    private final LogSignals logs;
    private final SeriesAllowlist interests = new SeriesAllowlist();
    private final Map<String, SenderStatus> sources = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<String, Watching> watches = new TreeMap<>();
    private final Map<String, String> templateLevels = new HashMap<>();
    private final CanaryErrors canaryErrors = new CanaryErrors();
    private final Deployments deployments;
    private final SenderClaims claims;
    private final FlagLog flags;
    // When each sender last matched more than one instance, or had a rival.
    private final Map<String, Long> ambiguous = new HashMap<>();
    // The instances whose series are imported.
    private final Set<String> imported = new HashSet<>();
    private TrafficLog traffic;
    private TrafficRecorder recorder;
    // When each log sender without a connection was last seen. Nothing reports that such a sender has left.
    private final Map<String, Long> unconnected = new HashMap<>();
    private long logCounterBytes;
    private int idLengthMax;
    private volatile long heardMillis;
    private volatile long reportedMillis;
    private volatile List<String> droppedMetrics = List.of();
    private @Nullable RequestMetric requests;
    private String work = "";

    /** One subscriber's count of new errors, with the sides of its comparison. */
    private record Watching(NewErrors errors, Map<String, ComparisonSide> cohorts) {}

    AppSignals(SignalScope scope, Steps steps, long nowMillis) {
        this.name = scope.toString();
        this.sinceMillis = nowMillis;
        this.heardMillis = nowMillis;
        this.store = new SignalStore(name, SignalLimits.DEFAULT, steps);
        this.templates = new LogTemplates(name);
        this.logs = new LogSignals(templates);
        this.deployments = new Deployments(nowMillis);
        this.claims = new SenderClaims(steps.times(SILENT_STEPS_MAX));
        this.flags = new FlagLog(steps);
        this.traffic = new TrafficLog(steps, steps.at(nowMillis));
        this.recorder = new TrafficRecorder(traffic);
        store.passRequestsTo(recorder);
        store.want(interests.selectors(), List.of());
        store.nameRequests(null, Conventions.listShapes(null));
        store.searchTemplatesWith(templates::findContaining);
    }

    long sinceMillis() {
        return sinceMillis;
    }

    /** Returns the instance that has sent a batch; empty unless there is exactly one. */
    synchronized Optional<String> identify(SignalBatch batch, Roster.Candidates candidates, long nowMillis) {
        if (candidates.ids().isEmpty()) return Optional.empty();
        String instance = candidates.ids().get(0);
        String sender = batch.source().instance();
        boolean isClear = candidates.ids().size() == 1;
        if (isClear && !batch.measurements().isEmpty()) {
            if (candidates.isCertain()) claims.noteOwn(instance, nowMillis);
            else isClear = claims.admit(instance, sender.isEmpty() ? instance : sender, nowMillis);
        }
        if (!isClear && ambiguous.size() < AMBIGUOUS_MAX) ambiguous.put(sender, nowMillis);
        return isClear ? Optional.of(instance) : Optional.empty();
    }

    /** Returns which of the connected instances have sent metrics recently. */
    synchronized MetricCoverage readCoverage(List<String> connected, long nowMillis) {
        Set<String> heard = new HashSet<>();
        List<String> unmatched = new ArrayList<>();
        for (SenderStatus each : sources.values()) {
            if (each.lastMillis() < nowMillis - store.steps().times(SILENT_STEPS_MAX)) continue;
            if (each.joined()) heard.add(each.instance());
            else if (!each.instance().isEmpty() && !ambiguous.containsKey(each.instance()))
                unmatched.add(each.instance());
        }
        heard.retainAll(new HashSet<>(connected));
        return new MetricCoverage(heard, unmatched, List.copyOf(ambiguous.keySet()), "", false, false);
    }

    /** Replaces the imported metrics with these reports, which are the oldest first. */
    synchronized void replay(List<ImportedReport> reports, Room room, long nowMillis) {
        imported.forEach(store::forget);
        imported.clear();
        long first = reports.isEmpty() ? nowMillis : reports.get(0).atMillis();
        traffic = new TrafficLog(store.steps(), store.steps().at(first));
        recorder = new TrafficRecorder(traffic);
        recorder.nameRequests(requests);
        recorder.nameWork(work.isEmpty() ? null : WorkTimer.parse(work));
        store.passRequestsTo(recorder);
        append(reports, room, nowMillis);
    }

    /** Ingests imported reports as if each had arrived at its time. */
    synchronized void append(List<ImportedReport> reports, Room room, long nowMillis) {
        heardMillis = nowMillis;
        store.limitGrowth(room);
        traffic.recordRoutes(room.kept() > 0);
        for (ImportedReport report : reports) {
            String instance = report.instance();
            if (report.isFirst()) store.forget(instance);
            imported.add(instance);
            // A judge may be in the middle of reading these steps.
            traffic.retainSteps();
            traffic.advanceTo(store.steps().at(report.atMillis()));
            traffic.noteReport(instance, report.atMillis());
            recorder.readGauges(instance, report.measurements());
            recorder.readOtherWork(instance, report.measurements(), room.kept() > 0);
            for (Measurement each : report.measurements()) offer(each, instance, report.atMillis());
        }
    }

    /** Removes the imported metrics. */
    synchronized void endImport(Room room, long nowMillis) {
        if (!imported.isEmpty()) replay(List.of(), room, nowMillis);
    }

    /** Returns the names of the metrics in which the application says that it measures its work. */
    synchronized List<String> listOwnTimers() {
        List<String> names = new ArrayList<>();
        if (requests != null) names.add(requests.name());
        if (!work.isEmpty()) names.addAll(WorkTimer.parse(work).names());
        return names;
    }

    /**
     * Ingests a batch.
     *
     * @param instance the id of the sender; empty if it is unknown
     * @param joined whether the sender is a connected instance
     */
    synchronized IngestResult take(SignalBatch batch, String instance, boolean joined, Room room, long nowMillis) {
        heardMillis = nowMillis;
        if (!instance.isEmpty()) endImport(room, nowMillis);
        store.limitGrowth(room);
        traffic.advanceTo(store.steps().at(nowMillis));
        traffic.recordRoutes(room.kept() > 0);
        if (!instance.isEmpty() && (room.growth() > 0 || joined)) {
            reportedMillis = nowMillis;
            if (batch.measurements().isEmpty()) traffic.noteReport(instance);
            else traffic.noteReport(instance, nowMillis);
            recorder.readGauges(instance, batch.measurements());
            recorder.readOtherWork(instance, batch.measurements(), room.kept() > 0);
        }
        EnumMap<SampleOutcome, Long> outcomes = new EnumMap<>(SampleOutcome.class);
        // Histograms go first, so that their counts and sums are not taken for counters of their own.
        for (boolean histograms : new boolean[] {true, false})
            for (Measurement each : batch.measurements())
                if (each.value() instanceof Measurement.Histogram == histograms
                        && !each.name().equals(FlagReport.METRIC))
                    outcomes.merge(offer(each, instance, nowMillis), 1L, Long::sum);
        for (Measurement each : batch.measurements())
            FlagReport.read(each).ifPresent(report -> flags.add(report, room.kept() > 0, nowMillis));
        long counted = 0;
        // A line can add a template, and counters for its instance.
        if (room.kept() > 0 || (joined && room.growth() > 0)) {
            for (LogLine each : batch.lines()) if (count(each, instance, nowMillis)) counted++;
        } else if (!batch.lines().isEmpty() && !instance.isEmpty()) {
            store.noteDroppedLines(instance, nowMillis);
        }
        idLengthMax = Math.max(idLengthMax, batch.source().instance().length());
        if (joined) unconnected.remove(instance);
        else if (counted > 0 || unconnected.containsKey(instance)) unconnected.put(instance, nowMillis);
        if (counted > 0) measureLogs();
        if (counted > 0) traffic.noteLog();
        IngestResult taken = new IngestResult(outcomes, counted, batch.lines().size() - counted);
        note(
                batch.source(),
                instance,
                joined,
                nowMillis,
                taken,
                room.kept() > 0 ? SOURCES_MAX : Math.max(1, Math.min(SOURCES_MAX, sources.size())));
        SignalOrigin source = batch.source();
        long versionBytesMax = deployments.bytes() + Math.max(0, joined ? room.kept() : room.listed());
        deployments.recordVersion(source.door(), instance, source.attributes().getOrDefault(VERSION, ""), nowMillis);
        deployments.shrinkTo(versionBytesMax);
        return taken;
    }

    private SampleOutcome offer(Measurement measured, String instance, long nowMillis) {
        if (instance.isEmpty()) return SampleOutcome.NO_INSTANCE;
        SeriesId series = SeriesId.of(measured, instance);
        long at = measured.atMillis() == 0 ? nowMillis : measured.atMillis();
        return store.offer(name, sample(series, at, measured.value()), nowMillis);
    }

    private static Sample sample(SeriesId series, long at, Measurement.Value value) {
        if (value instanceof Measurement.Gauge level) return new Sample.Gauge(series, at, level.value());
        if (value instanceof Measurement.Counter total) return new Sample.Total(series, at, total.value());
        if (value instanceof Measurement.Increase increase) return new Sample.Increase(series, at, increase.value());
        Measurement.Histogram spread = (Measurement.Histogram) value;
        return new Sample.Distribution(series, at, spread.values(), spread.counts(), spread.cumulative());
    }

    private boolean count(LogLine line, String instance, long nowMillis) {
        long at = line.atMillis() == 0 ? nowMillis : line.atMillis();
        if (instance.isEmpty() || at < nowMillis - LINE_AGE_MILLIS_MAX || at > nowMillis + LINE_FUTURE_MILLIS_MAX)
            return false;
        LogSignals.Mined mined = logs.add(instance, line.level(), line.text(), nowMillis);
        if (mined.template().isEmpty()) return true;
        if (templateLevels.size() > 4 * LogTemplates.TEMPLATES_MAX) templateLevels.clear();
        templateLevels.put(mined.template(), line.level());
        if (line.level().equals("ERROR")) error(mined, instance, nowMillis);
        return true;
    }

    private void error(LogSignals.Mined mined, String instance, long nowMillis) {
        boolean isCanary = false;
        boolean late = canaryErrors.mayBeLate(instance, nowMillis);
        for (Watching each : watches.values()) {
            ComparisonSide side = each.cohorts.getOrDefault(instance, ComparisonSide.OTHER);
            isCanary |= side == ComparisonSide.CANARY;
            if (side == ComparisonSide.CANARY || !late)
                each.errors.add(mined.template(), instance, side, store.steps().at(nowMillis));
        }
        canaryErrors.add(mined, instance, isCanary, nowMillis);
        traffic.addError(mined.template());
    }

    private void note(
            SignalOrigin source, String instance, boolean joined, long nowMillis, IngestResult taken, int sourcesMax) {
        String name = instance.isEmpty() ? source.instance() : instance;
        String key = source.door() + "/" + name;
        if (sources.size() >= sourcesMax && !sources.containsKey(key))
            sources.remove(sources.keySet().iterator().next());
        SenderStatus before = sources.getOrDefault(key, new SenderStatus(source.door(), name, joined, 0, 0, 0, 0, ""));
        sources.put(key, before.and(joined, nowMillis, taken));
    }

    /** Runs once per step: converts the log counts to samples, and removes expired selectors. */
    synchronized void step(Room room, long nowMillis) {
        store.limitGrowth(room);
        traffic.advanceTo(store.steps().at(nowMillis));
        logs.take(nowMillis, each -> store.offer(name, each, nowMillis));
        if (interests.expire(nowMillis)) applyInterests();
        store.measure(nowMillis);
        recorder.noteTimers(() -> store.metricNames(nowMillis));
        droppedMetrics = store.listDroppedMetrics(nowMillis - DROPPED_MILLIS);
        canaryErrors.expire(nowMillis);
        claims.expire(nowMillis);
        flags.expire(nowMillis);
        ambiguous.values().removeIf(each -> each < nowMillis - store.steps().times(SILENT_STEPS_MAX));
        unconnected.entrySet().removeIf(each -> {
            boolean silent = each.getValue() < nowMillis - SILENT_MILLIS;
            if (silent) logs.forget(each.getKey());
            return silent;
        });
        measureLogs();
    }

    private void applyInterests() {
        store.want(interests.selectors(), interests.plausible());
        store.need(interests.needed());
    }

    private void measureLogs() {
        logCounterBytes = (long) (LOG_COUNTER_BYTES + idLengthMax)
                * (logs.counterCount() + canaryErrors.countEntries() + unconnected.size());
    }

    /** Estimates the memory of this application's signals. */
    synchronized long bytes() {
        return BASE_BYTES
                + store.bytes()
                + templates.bytes()
                + logCounterBytes
                + traffic.bytes()
                + recorder.bytes()
                + deployments.bytes()
                + claims.bytes()
                + flags.bytes()
                + (SOURCE_BYTES + 3L * idLengthMax) * sources.size();
    }

    synchronized void shrinkBy(long bytes, Eviction eviction, long nowMillis) {
        long target = bytes() - bytes;
        // A series is larger than its counter, so most of these counters have no series.
        if (logCounterBytes > store.bytes()) dropLogCounters();
        if (eviction.losesData()) traffic.dropRoutes();
        if (eviction.losesData()) recorder.dropOtherWork();
        if (eviction.losesData()) flags.forgetWork();
        if (eviction.losesData()) deployments.shrinkTo(deployments.bytes() + target - bytes());
        store.shrinkTo(store.bytes() + target - bytes(), eviction, nowMillis);
    }

    /** Retains only the counters by level of connected instances. */
    private void dropLogCounters() {
        unconnected.keySet().forEach(logs::forget);
        unconnected.clear();
        logs.dropTemplateCounters();
        canaryErrors.expire(Long.MAX_VALUE);
        measureLogs();
    }

    /** Returns a few of the metrics that lost series in the five minutes before the last step. Does not wait for a query. */
    List<String> droppedMetrics() {
        return droppedMetrics;
    }

    synchronized void compare(Map<String, ComparisonSide> sides) {
        store.compare(sides);
    }

    /** Returns when an instance last sent metrics or log lines; 0 if none has. */
    long reportedMillis() {
        return reportedMillis;
    }

    synchronized <T> T readTraffic(long nowMillis, Function<TrafficLog, T> reader) {
        traffic.advanceTo(store.steps().at(nowMillis));
        return reader.apply(traffic);
    }

    synchronized <T> T readFlags(Function<FlagLog, T> reader) {
        return reader.apply(flags);
    }

    long heardMillis() {
        return heardMillis;
    }

    /** Returns whether a policy, a rollout or a query uses these metrics. */
    synchronized boolean isWanted() {
        return !interests.isEmpty() || !watches.isEmpty();
    }

    /** Returns the names of the metrics that get time series, or that the judges read in each report. */
    synchronized Set<String> listStoredMetrics() {
        Set<String> names = new HashSet<>(store.listHistogramSums());
        names.addAll(recorder.listMetrics());
        names.add(FlagReport.METRIC);
        interests.selectors().forEach(each -> names.add(each.metric()));
        return names;
    }

    synchronized void left(String instance, long nowMillis) {
        store.disconnected(instance, nowMillis);
        logs.forget(instance);
    }

    synchronized void nameRequests(@Nullable RequestMetric metric) {
        if (Objects.equals(requests, metric)) return;
        requests = metric;
        recorder.nameRequests(metric);
        store.nameRequests(metric, Conventions.listShapes(metric));
        applyInterests();
    }

    /** Sets the application's own timer, as {@link WorkTimer#parse} reads it; empty for none. */
    synchronized void nameWork(String timer) {
        if (work.equals(timer)) return;
        work = timer;
        recorder.nameWork(timer.isEmpty() ? null : WorkTimer.parse(timer));
    }

    /** Replaces the selectors of an owner. */
    synchronized void want(String owner, List<Selector> selectors, List<Plausible> plausible, long untilMillis) {
        interests.set(owner, selectors, plausible, untilMillis);
        applyInterests();
    }

    /**
     * Starts counting error lines by comparison side. A template that was known before {@code newSinceMillis} is not
     * new, unless only canaries ever logged it. An error that rolled back one release thus also rolls back the next
     * release that causes it.
     */
    synchronized void watchErrors(String owner, Map<String, ComparisonSide> cohorts, long newSinceMillis) {
        if (watches.size() >= WATCHES_MAX && !watches.containsKey(owner)) return;
        List<String> all = templates.all().stream().map(LogTemplate::id).toList();
        canaryErrors.begin(canaries(cohorts), newSinceMillis, all);
        List<String> known = new ArrayList<>();
        for (LogTemplate each : templates.all()) if (each.firstMillis() < newSinceMillis) known.add(each.id());
        known.removeIf(canaryErrors::has);
        NewErrors errors = new NewErrors(
                known, canaryErrors.listFailed(), canaries(cohorts).size());
        watches.put(owner, new Watching(errors, Map.copyOf(cohorts)));
    }

    synchronized List<NewError> newErrors(String owner) {
        Watching watching = watches.get(owner);
        if (watching == null) return List.of();
        return watching.errors.evidence().stream().map(this::withText).toList();
    }

    /** Adds the beginning of the template's text to its id. */
    private NewError withText(NewError error) {
        LogTemplate template = templates.find(error.template());
        if (template == null) return error;
        return new NewError(
                // StoredReasons removes the text from notifications.
                error.template() + " (" + Excerpts.truncate(template.text(), TEMPLATE_EXCERPT_LENGTH) + ")",
                error.canaryLines(),
                error.fails());
    }

    synchronized void unwatchErrors(String owner, long nowMillis) {
        Watching ended = watches.remove(owner);
        if (ended == null) return;
        canaryErrors.end(canaries(ended.cohorts), nowMillis);
        for (NewError each : ended.errors.evidence()) if (each.fails()) canaryErrors.noteFailure(each.template());
    }

    private static Set<String> canaries(Map<String, ComparisonSide> cohorts) {
        Set<String> canaries = new HashSet<>();
        cohorts.forEach((instance, side) -> {
            if (side == ComparisonSide.CANARY) canaries.add(instance);
        });
        return canaries;
    }

    synchronized void deployed(String version, Room room, long nowMillis) {
        heardMillis = nowMillis;
        long bytesMax = deployments.bytes() + Math.max(0, room.kept());
        deployments.recordDeployment(version, nowMillis);
        deployments.shrinkTo(bytesMax);
    }

    synchronized List<Deployments.Deployment> deployments() {
        return deployments.newest();
    }

    synchronized Optional<String> deployedSince(long millis) {
        return deployments.since(millis);
    }

    synchronized Map<String, String> listVersions() {
        return deployments.listVersions();
    }

    /** Runs a query on the store while holding the monitor. The function must not retain the store. */
    synchronized <T> T ask(Function<SignalStore, T> question) {
        return question.apply(store);
    }

    synchronized List<SenderStatus> sources() {
        return List.copyOf(sources.values());
    }

    /** A template and the level of its last line. */
    record TemplateWithLevel(LogTemplate template, String level) {}

    synchronized List<TemplateWithLevel> templates() {
        return templates.all().stream()
                .map(each -> new TemplateWithLevel(each, templateLevels.getOrDefault(each.id(), "")))
                .toList();
    }

    synchronized long linesNotMined() {
        return logs.notMined();
    }
}
