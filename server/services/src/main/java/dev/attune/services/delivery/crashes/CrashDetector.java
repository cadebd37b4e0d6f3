package dev.attune.services.delivery.crashes;

import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.GoodStarts;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.config.release.Pointer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.crashes.LostConnections.Loss;
import dev.attune.services.delivery.crashes.LostConnections.Start;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.imports.ImportListCache;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery;
import dev.attune.services.instances.OpenCrashes;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a {@link CrashReport} when most instances of an application stay dead after a release or crash and are restarted, or when one crashes twice.
 * Each node examines the applications of which it has lost connections, and records the starts of its instances. Not thread-safe; blocks.
 */
public final class CrashDetector {
    /** The time between two calls of {@link #runRound}. */
    public static final long ROUND_SECONDS = 5;

    private static final Logger LOG = LoggerFactory.getLogger(CrashDetector.class);
    // Instances need time to reconnect, and supervisors to replace them.
    private static final int ROUNDS_TO_CONFIRM = 6;

    private static final long WINDOW_MILLIS = Duration.ofMinutes(10).toMillis();

    private final KeyspaceClient store;
    private final InstanceDirectory directory;
    private final LostConnections local;
    private final Function<Bytes, List<CompletableFuture<Bytes>>> peers;
    private final BooleanSupplier handshakesFailing;
    private final Clock clock;
    private final StartRecorder starts;
    private final Map<Suspicion, Integer> confirmations = new HashMap<>();
    // By environment, so that a round reads the audit log once.
    private final Map<String, RecentWrites> writes = new HashMap<>();
    // An application is examined in every round for ten minutes.
    private final ImportListCache imports = new ImportListCache();

    /** The deaths of a broken version do not confirm a suspicion against a write. */
    private record Suspicion(InstanceScope application, boolean offersUndo) {}

    /**
     * @param peers sends a request to {@link LostConnections#respond} on every other node
     * @param handshakesFailing whether a proxy keeps running instances from reconnecting
     */
    public CrashDetector(
            KeyspaceClient store,
            InstanceDirectory directory,
            LostConnections local,
            Function<Bytes, List<CompletableFuture<Bytes>>> peers,
            BooleanSupplier handshakesFailing,
            Clock clock) {
        this.store = store;
        this.directory = directory;
        this.local = local;
        this.peers = peers;
        this.handshakesFailing = handshakesFailing;
        this.clock = clock;
        this.starts = new StartRecorder(store, directory.local(), local);
    }

    public void runRound() {
        try {
            starts.runRound(clock.millis());
        } catch (AttuneException e) {
            // The next round tries again.
            LOG.debug("event=starts-not-recorded", e);
        }
        Set<InstanceScope> applications = local.listApplications();
        confirmations.keySet().removeIf(each -> !applications.contains(each.application));
        writes.clear();
        if (applications.isEmpty()) imports.clear();
        for (InstanceScope each : applications) {
            try {
                CrashReport found = findCrash(each).orElse(null);
                // In a crash loop, instances are connected now and then, so one good round does not reset the count.
                if (found == null) lowerConfirmations(each, 1);
                else if (confirmations.merge(new Suspicion(each, found.offersUndo()), 1, Integer::sum)
                        >= ROUNDS_TO_CONFIRM) report(each, found);
            } catch (AttuneException e) {
                // While the cluster is unavailable, instances cannot reconnect either.
                lowerConfirmations(each, ROUNDS_TO_CONFIRM);
                LOG.debug("event=crashes-not-checked", e);
            }
        }
    }

    private void lowerConfirmations(InstanceScope application, int rounds) {
        for (boolean offersUndo : List.of(true, false))
            confirmations.computeIfPresent(
                    new Suspicion(application, offersUndo), (same, count) -> count > rounds ? count - rounds : null);
    }

    private Optional<CrashReport> findCrash(InstanceScope application) {
        long since = clock.millis() - WINDOW_MILLIS;
        Transactions reads = new Transactions(store);
        Map<Coordinate, Pointer> used = reads.read(ReadLevel.STALE, view -> findUsed(view, application));
        boolean written = used.entrySet().stream()
                .anyMatch(each -> CrashAnalysis.hasMoved(each.getKey(), each.getValue(), since));
        Collection<String> restartKeys = GoodStarts.decode(store.one(GoodStarts.key(application), ReadLevel.STALE))
                .restartKeys();
        boolean restartsNeeded = !restartKeys.isEmpty();
        local.forget(
                application, loss -> loss.lostMillis() < since || !(written || (restartsNeeded && loss.endsAStart())));
        if (local.list(application).isEmpty()) return Optional.empty();
        List<Loss> losses = collectLosses(application);
        List<Loss> departures = losses.stream().filter(Loss::departed).toList();
        losses.removeIf(Loss::departed);
        if (handshakesFailing.getAsBoolean()) losses.removeIf(each -> !each.failedStart() && !each.exited());
        // This spares listing a large fleet that has lost a few connections, or has reconnected.
        int voters = countVoters(application);
        boolean mayStayDead = losses.size() > voters;
        boolean mayRepeat = losses.size() > 1 && losses.stream().anyMatch(Loss::endsAStart);
        List<Start> newProcesses =
                mayRepeat || 2 * losses.size() > voters ? collectStarts(application, losses) : List.of();
        List<Loss> restarted = RestartedProcesses.list(losses, newProcesses);
        if (!mayStayDead
                && 2 * restarted.size() <= voters
                && restarted.stream()
                        .allMatch(each -> RestartedProcesses.listSuccessors(each, restarted)
                                .isEmpty())) return Optional.empty();
        FleetView<List<InstanceRecord>> fleet =
                directory.listRecords(application.environment(), application.application(), ReadLevel.LINEARIZABLE);
        if (fleet.unknown() > 0) return Optional.empty();
        Map<String, Long> connected = new HashMap<>();
        for (InstanceRecord each : fleet.value())
            if (each.votes()) connected.merge(each.spec().id(), each.connectedMillis(), Math::min);
        removeCutOff(losses, connected.keySet());
        RecentWrites recent = writes.computeIfAbsent(
                application.environment(),
                name -> reads.read(ReadLevel.STALE, view -> new RecentWrites(view, name, since)));
        // If an earlier write is the cause after all, the next processes die too.
        losses.removeIf(each -> recent.isExplainedByFailedWrite(each, used.keySet()));
        if (losses.stream().anyMatch(Loss::portInUse)
                && restartKeys.stream().noneMatch(RecentWrites::mayNamePort)
                && !reads.read(ReadLevel.STALE, view -> recent.mayHaveChangedPort(view, used.keySet())))
            losses.removeIf(Loss::portInUse);
        if (losses.isEmpty()) return Optional.empty();
        // An orderly stop changes nothing about the deaths before it.
        long lastLoss = losses.stream().mapToLong(Loss::lostMillis).max().orElseThrow();
        for (Loss each : departures)
            if (each.lostMillis() > lastLoss) connected.merge(each.instance(), each.connectedMillis(), Math::min);
        if (isRepaired(recent, used.keySet(), lastLoss, connected)) return Optional.empty();
        return reads.read(ReadLevel.STALE, view -> {
            CrashAnalysis analysis = new CrashAnalysis(view, application, used, losses, connected);
            return (mayStayDead ? analysis.explain(recent, since) : Optional.<CrashReport>empty())
                    .or(() -> analysis.explainRestarts(recent, since, newProcesses));
        });
    }

    /** Returns the recent starts on all nodes, also those of the processes that are lost again. */
    private List<Start> collectStarts(InstanceScope application, List<Loss> losses) {
        List<Start> all = new ArrayList<>(local.listStarts(application));
        losses.forEach(each -> all.add(each.toStart()));
        all.addAll(askPeers(application, true, Start[].class));
        return all;
    }

    private <T> List<T> askPeers(InstanceScope application, boolean onlyStarts, Class<T[]> type) {
        List<T> all = new ArrayList<>();
        var query = new LostConnections.LossQuery(application.environment(), application.application(), onlyStarts);
        for (CompletableFuture<Bytes> each : peers.apply(Records.write(query)))
            all.addAll(Futures.await(each.thenApply(response -> List.of(Records.read(response, type)))
                    .exceptionally(failure -> List.of())));
        return all;
    }

    /** Returns the losses and departures of all nodes. */
    private List<Loss> collectLosses(InstanceScope application) {
        List<Loss> all = new ArrayList<>(local.list(application));
        all.addAll(local.listDepartures(application));
        all.addAll(askPeers(application, false, Loss[].class));
        return all;
    }

    /** Leaves out the instances that are absent because of their token. One that has returned with a new token counts like any other. */
    private static void removeCutOff(List<Loss> losses, Set<String> connected) {
        Map<String, Boolean> lastWasCutOff = new HashMap<>();
        losses.sort(Comparator.comparingLong(Loss::lostMillis));
        for (Loss each : losses) lastWasCutOff.put(each.instance(), each.cutOff());
        losses.removeIf(
                each -> lastWasCutOff.getOrDefault(each.instance(), false) && !connected.contains(each.instance()));
    }

    private int countVoters(InstanceScope application) {
        var selection = InstanceDirectory.Selection.of(application.environment(), application.application());
        return directory.runQuery(selection, new InstanceQuery.Ids(), ReadLevel.STALE).value().stream()
                .flatMap(part -> part.result().voting().values().stream())
                .mapToInt(List::size)
                .sum();
    }

    /** Returns whether the deaths have ended with a write, after which an instance has connected. */
    private static boolean isRepaired(
            RecentWrites recent, Set<Coordinate> files, long lastLoss, Map<String, Long> connected) {
        return !connected.isEmpty() && recent.hasWriteBetween(files, lastLoss, Collections.max(connected.values()));
    }

    private Map<Coordinate, Pointer> findUsed(StoreView view, InstanceScope application) {
        return new ImportGraph(view, application.environment(), imports)
                .findReadBy(application.application(), (file, pointer) -> List.of(pointer.stable()));
    }

    private static boolean covers(CrashReport earlier, CrashReport found) {
        return Collections.max(earlier.times()) >= Collections.max(found.times())
                && (earlier.offersUndo() || !found.offersUndo())
                && (!earlier.restarted() || found.restarted());
    }

    /** Of several nodes that notice the same crash, only one stores it. */
    private void report(InstanceScope application, CrashReport found) {
        Bytes key = CrashReport.key(application);
        Optional<KeyValue> stored = store.one(key, ReadLevel.LINEARIZABLE);
        Optional<CrashReport> earlier = stored.map(each -> CrashReport.decode(each.value()));
        boolean known = earlier.filter(each -> covers(each, found)).isPresent();
        // A release during a crash loop must not replace those that may have started it.
        CrashReport report = earlier.filter(each -> each.offersUndo()
                        && each.suspect().timeMillis() <= found.suspect().timeMillis()
                        && OpenCrashes.isOpen(store, each, clock.millis(), true))
                .map(each -> each.merge(found))
                .orElse(found);
        Compare unchanged =
                Compare.modRevisionIs(key, stored.map(KeyValue::modRevision).orElse(0L));
        if (!known
                && store.run(new Operation.Txn(
                                List.of(unchanged), List.of(Operation.Put.of(key, Records.write(report))), List.of()))
                        .succeeded())
            LOG.warn("event=instances-died detail=\"{}\" undo=\"{}\"", report.describe(), report.toUndoCommand());
        // If the new processes die too, these deaths help to show a crash loop.
        if (!found.restarted()) local.forget(application, any -> true);
        lowerConfirmations(application, ROUNDS_TO_CONFIRM);
    }
}
