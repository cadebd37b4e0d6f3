package dev.attune.autopilot.signals;

import dev.attune.health.verdict.StageEvidence.NewError;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Eviction;
import dev.attune.signals.series.SampleOutcome;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.SignalStore.Plausible;
import dev.attune.signals.series.SignalStore.Room;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The metrics that this node stores for decisions while it is the leader. They are not durable: a new leader starts
 * empty, so a caller must wait until its windows begin after {@link #sinceMillis}.
 *
 * <p>Thread-safe. No call waits for a disk or the network, but an evaluation locks the application's metrics while it
 * runs.
 */
public final class LeaderSignalStore {
    /** The maximum number of applications. The metrics of further ones are dropped. */
    public static final int APPLICATIONS_MAX = 1_000;

    // At that limit, an application is evicted if it has sent nothing for this long and nobody uses its metrics.
    private static final long SILENT_MILLIS = 600_000;
    private static final int QUERIES_DIVISOR = 4;
    // Old history and routes make way until this part of the pool is free for new series.
    private static final int RESERVE_DIVISOR = 10;

    private final Roster roster;
    private final LongSupplier nanoTime;
    private final MemoryPool memory;
    private final Reservation held;
    private final RecentQueries queries = new RecentQueries();
    // Separate, so that queries cannot displace the history that a planned rollout needs.
    private final RecentQueries warmUps = new RecentQueries();
    private final AtomicLong bytes = new AtomicLong();
    private volatile long lastStepMillis;
    private volatile long refusedReportMillis = Long.MIN_VALUE;
    private final Steps steps;
    private final ConcurrentSkipListMap<SignalScope, AppSignals> applications = new ConcurrentSkipListMap<>();
    private final Map<SignalScope, SortedMap<String, ComparisonSide>> compared = new ConcurrentHashMap<>();
    private final AtomicLong since = new AtomicLong(Long.MAX_VALUE);
    private volatile MetricImport imports = MetricImport.NONE;

    LeaderSignalStore(Roster roster, Steps steps, MemoryPool memory, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.memory = memory;
        this.held = memory.reservation();
        this.roster = roster;
        this.steps = steps;
    }

    /** Returns the resolution at which metrics are stored. */
    public Steps steps() {
        return steps;
    }

    /** An application's metrics and instances at one time. Valid only within {@link #ask}. */
    public record View(SignalStore store, ConnectedInstances fleet, long nowMillis) {}

    /** Called when this node becomes the leader. */
    void begin(long nowMillis) {
        applications.clear();
        compared.clear();
        measure();
        since.set(nowMillis);
    }

    /** Called when this node loses leadership. */
    void end() {
        since.set(Long.MAX_VALUE);
        queries.expire(Long.MAX_VALUE);
        warmUps.expire(Long.MAX_VALUE);
        applications.clear();
        compared.clear();
        measure();
    }

    /**
     * Returns since when this node has collected metrics without interruption, in epoch milliseconds;
     * {@link Long#MAX_VALUE} if it is not the leader. A window that begins earlier is incomplete.
     */
    public long sinceMillis() {
        return since.get();
    }

    /** Returns since when an application's metrics have been collected; {@link Long#MAX_VALUE} if they are not. */
    public long sinceMillis(SignalScope scope) {
        AppSignals signals = applications.get(scope);
        return signals == null ? Long.MAX_VALUE : signals.sinceMillis();
    }

    /**
     * Replaces an owner's selectors for an application. Matching series are recorded from now on. The registration ends
     * with leadership, so the next leader must repeat it. Empty lists remove it.
     *
     * @param owner identifies the registration, such as {@code policy/orders-queue}
     */
    public void want(SignalScope scope, String owner, List<Selector> selectors, List<Plausible> plausible) {
        want(scope, owner, selectors, plausible, Long.MAX_VALUE);
    }

    /** Registers selectors until a time, or until newer queries need the memory. */
    public void want(SignalScope scope, String owner, List<Selector> selectors, long untilMillis) {
        want(scope, owner, selectors, List.of(), untilMillis);
        var query = new RecentQueries.Query(scope, owner);
        RecentQueries recent = owner.startsWith(SeriesAllowlist.QUERY_PREFIX) ? queries : warmUps;
        for (var displaced : recent.add(query, selectors, untilMillis, memory.limit() / QUERIES_DIVISOR)) {
            application(displaced.scope()).want(displaced.owner(), List.of(), List.of(), 0);
            memory.countRefusal();
        }
    }

    private void want(
            SignalScope scope, String owner, List<Selector> selectors, List<Plausible> plausible, long untilMillis) {
        AppSignals signals = find(scope, since.get());
        if (signals != null) signals.want(owner, selectors, plausible, untilMillis);
    }

    /** Sets the metrics in which an application measures its own work. */
    void nameWork(SignalScope scope, SignalSettings settings) {
        AppSignals signals = applications.get(scope);
        if (signals == null) return;
        signals.nameRequests(settings.findRequestMetric().orElse(null));
        signals.nameWork(settings.work());
    }

    /**
     * Runs a query on an application's metrics as of {@code nowMillis}. An unknown application has an empty store. The
     * function must not retain the view. Fails with {@code TOO_LARGE} after the {@link QueryTimeout}.
     */
    public <T> T ask(SignalScope scope, long nowMillis, Function<View, T> question) {
        ConnectedInstances fleet = fleet(scope);
        AppSignals signals = applications.get(scope);
        Function<SignalStore, T> limited = store -> {
            store.noteRefusedReport(refusedReportMillis);
            return QueryTimeout.run(store, nanoTime, () -> question.apply(new View(store, fleet, nowMillis)));
        };
        return signals == null
                ? limited.apply(new SignalStore(scope.toString(), SignalLimits.DEFAULT, steps))
                : signals.ask(limited);
    }

    /** Notes that this node had too much work in progress for a report. The SDK does not send it again. Does not block. */
    void noteRefusedReport(long nowMillis) {
        refusedReportMillis = nowMillis;
    }

    long refusedReportMillis() {
        return refusedReportMillis;
    }

    /** Returns the connected instances, with the sides that {@link #compare} assigned. */
    public ConnectedInstances fleet(SignalScope scope) {
        SortedMap<String, ComparisonSide> sides = compared.getOrDefault(scope, new TreeMap<>());
        SortedMap<String, ComparisonSide> cohorts = new TreeMap<>();
        for (String each : roster.connected(scope)) cohorts.put(each, sides.getOrDefault(each, ComparisonSide.OTHER));
        return new ConnectedInstances(cohorts);
    }

    /** Sets the comparison side of an application's instances. An empty map ends the comparison. */
    public void compare(SignalScope scope, Map<String, ComparisonSide> sides) {
        if (sides.isEmpty()) compared.remove(scope);
        else compared.put(scope, new TreeMap<>(sides));
        AppSignals signals = applications.get(scope);
        if (signals != null) signals.compare(sides);
    }

    /** Starts counting, by comparison side, the error lines of templates that were unknown before a time. */
    public void watchErrors(SignalScope scope, String owner, Map<String, ComparisonSide> cohorts, long newSinceMillis) {
        AppSignals signals = find(scope, since.get());
        if (signals != null) signals.watchErrors(owner, cohorts, newSinceMillis);
    }

    /** Returns the errors counted since {@link #watchErrors}. */
    public List<NewError> newErrors(SignalScope scope, String owner) {
        AppSignals signals = applications.get(scope);
        return signals == null ? List.of() : signals.newErrors(owner);
    }

    /** Ends {@link #watchErrors}. */
    public void unwatchErrors(SignalScope scope, String owner, long nowMillis) {
        AppSignals signals = applications.get(scope);
        if (signals != null) signals.unwatchErrors(owner, nowMillis);
    }

    /** Records a reported deployment of an application's code, and returns whether it was stored. */
    boolean deployed(SignalScope scope, String version, long nowMillis) {
        AppSignals signals = find(scope, nowMillis);
        if (signals != null) grow(signals, room -> signals.deployed(version, room, nowMillis));
        return signals != null;
    }

    /** Returns the description of the application's first deployment at or after a time. */
    public Optional<String> deployedSince(SignalScope scope, long millis) {
        AppSignals signals = applications.get(scope);
        return signals == null ? Optional.empty() : signals.deployedSince(millis);
    }

    /** Returns the version of the code of each instance that has reported one. */
    public Map<String, String> listVersions(SignalScope scope) {
        AppSignals signals = applications.get(scope);
        return signals == null ? Map.of() : signals.listVersions();
    }

    /** Returns the applications whose metrics are stored. */
    public List<SignalScope> applications() {
        return List.copyOf(applications.keySet());
    }

    /** Sets where the metrics of applications that send none come from. */
    public void importWith(MetricImport source) {
        imports = source;
    }

    public MetricImport imports() {
        return imports;
    }

    /** Returns which instances have metrics. Call {@link MetricImport#prepare} first. */
    public MetricCoverage readCoverage(SignalScope scope, long nowMillis) {
        return imports.readCoverage(scope)
                .orElseGet(() -> application(scope).readCoverage(roster.connected(scope), nowMillis));
    }

    /** Returns whether an application has sent nothing for ten minutes. A new leader does not know that yet. */
    public boolean sendsNothing(SignalScope scope, long nowMillis) {
        AppSignals signals = applications.get(scope);
        return since.get() <= nowMillis - steps.times(LeaderSurvey.HISTORY_STEPS)
                && (signals == null || signals.reportedMillis() < nowMillis - steps.scale(SILENT_MILLIS));
    }

    /** Returns the names of an application's connected instances. */
    public List<InstanceNames> listNames(SignalScope scope) {
        return roster.listNames(scope);
    }

    /** Returns the metrics of work that an application's settings name. */
    public List<String> listOwnTimers(SignalScope scope) {
        AppSignals signals = applications.get(scope);
        return signals == null ? List.of() : signals.listOwnTimers();
    }

    /**
     * Ingests imported reports, oldest first, unless the application sends its own.
     *
     * @param replaces whether they replace all that were imported before
     */
    public void importReports(SignalScope scope, List<ImportedReport> reports, boolean replaces, long nowMillis) {
        AppSignals signals = find(scope, nowMillis);
        if (signals == null) return;
        synchronized (signals) {
            if (!sendsNothing(scope, nowMillis)) return;
            if (replaces) grow(signals, room -> signals.replay(reports, room, nowMillis));
            else grow(signals, room -> signals.append(reports, room, nowMillis));
        }
    }

    /** Removes the imported metrics of an application. */
    public void endImport(SignalScope scope, long nowMillis) {
        AppSignals signals = applications.get(scope);
        if (signals != null) grow(signals, room -> signals.endImport(room, nowMillis));
    }

    /** Returns the applications that have connected instances. */
    public List<SignalScope> listConnected() {
        return roster.scopes();
    }

    AppSignals application(SignalScope scope) {
        AppSignals signals = applications.get(scope);
        return signals == null ? new AppSignals(scope, steps, since.get()) : signals;
    }

    IngestResult take(List<SignalBatch> batches, long nowMillis) {
        IngestResult taken = IngestResult.NOTHING;
        for (SignalBatch each : batches) taken = taken.plus(take(each, nowMillis));
        return taken;
    }

    private IngestResult take(SignalBatch batch, long nowMillis) {
        SignalScope scope = batch.source().scope();
        AppSignals signals = find(scope, nowMillis);
        if (signals == null)
            return new IngestResult(
                    Map.of(SampleOutcome.APPLICATION_LIMIT, (long)
                            batch.measurements().size()),
                    0,
                    batch.lines().size());
        Optional<String> joined = signals.identify(batch, roster.find(batch.source()), nowMillis);
        long before = signals.bytes();
        IngestResult taken = signals.take(
                batch, joined.orElse(batch.source().instance()), joined.isPresent(), room(before), nowMillis);
        held.resize(Math.max(0, bytes.addAndGet(signals.bytes() - before)));
        // While other series have room, only the list of those without history is full, as in any large fleet.
        if (taken.measurements().containsKey(SampleOutcome.MEMORY_BUDGET)
                && room(signals.bytes()).kept() <= 0) memory.countRefusal();
        return taken;
    }

    /** Applies a change within the free memory, and counts what it adds. */
    private void grow(AppSignals signals, Consumer<Room> change) {
        long before = signals.bytes();
        change.accept(room(before));
        held.resize(Math.max(0, bytes.addAndGet(signals.bytes() - before)));
    }

    /**
     * The list of series without history stops growing at half of the pool, and further instances get no routes beyond three
     * quarters. A small application may grow even when the pool is full: the next {@link #step} takes the memory from the
     * largest one. Totals, needed series and stored histograms may overdraw the pool until then, so that they have no gaps.
     */
    private Room room(long applicationBytes) {
        long limit = memory.limit();
        long used = bytes.get();
        long overdrawn = limit + limit / 4;
        long guaranteed = limit / (2L * Math.max(1, applications.size())) - applicationBytes;
        long ownShare = used < overdrawn ? guaranteed : 0;
        return new Room(
                limit / 2 - used,
                Math.max(limit - limit / 4 - used, ownShare / 2),
                Math.max(limit - used, ownShare),
                Math.max(overdrawn - used, Math.min(guaranteed, limit + limit / 2 - used)));
    }

    private long measure() {
        long total = queries.bytes()
                + warmUps.bytes()
                + applications.values().stream().mapToLong(AppSignals::bytes).sum();
        bytes.set(total);
        held.resize(total);
        return total;
    }

    private boolean evictSilent(long nowMillis) {
        return applications.entrySet().stream()
                .filter(each -> each.getValue().heardMillis() < nowMillis - SILENT_MILLIS
                        && !each.getValue().isWanted())
                .min(Comparator.comparingLong(each -> each.getValue().heardMillis()))
                .map(each -> applications.remove(each.getKey(), each.getValue()))
                .orElse(false);
    }

    private @Nullable AppSignals find(SignalScope scope, long nowMillis) {
        if (since.get() == Long.MAX_VALUE) return null;
        AppSignals known = applications.get(scope);
        if (known != null) return known;
        if (applications.size() >= APPLICATIONS_MAX && !evictSilent(Math.max(nowMillis, lastStepMillis))) {
            memory.countRefusal();
            return null;
        }
        return applications.computeIfAbsent(scope, none -> new AppSignals(scope, steps, nowMillis));
    }

    void step(long nowMillis) {
        List<AppSignals> all = new ArrayList<>(applications.values());
        lastStepMillis = nowMillis;
        queries.expire(nowMillis);
        warmUps.expire(nowMillis);
        all.forEach(each -> grow(each, room -> each.step(room, nowMillis)));
        long reserve = memory.limit() / RESERVE_DIVISOR;
        long excess = measure() - (memory.limit() - reserve);
        if (excess <= 0) return;
        Map<AppSignals, Long> sizes = new HashMap<>();
        all.forEach(each -> sizes.put(each, each.bytes()));
        all.sort(Comparator.comparing(each -> sizes.getOrDefault(each, 0L), Comparator.reverseOrder()));
        long guaranteed = memory.limit() / (2L * Math.max(1, all.size()));
        for (Eviction eviction : Eviction.values()) {
            for (AppSignals each : all) {
                long before = each.bytes();
                long wanted = Math.min(eviction.losesData() ? excess - reserve : excess, before - guaranteed);
                if (wanted <= 0) continue;
                if (eviction.losesData()) memory.countRefusal();
                each.shrinkBy(wanted, eviction, nowMillis);
                excess -= before - each.bytes();
            }
        }
        measure();
    }

    void left(Roster.Left left, long nowMillis) {
        AppSignals signals = applications.get(left.scope());
        if (signals != null) signals.left(left.instance(), nowMillis);
    }
}
