package dev.attune.services.crashes;

import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.FleetView;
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
import dev.attune.services.concurrent.Futures;
import dev.attune.services.crashes.LostConnections.Loss;
import dev.attune.services.imports.ImportGraph;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery;
import dev.attune.services.instances.OpenCrashes;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.policies.PolicyTexts;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
 * Stores a {@link CrashReport} when most instances of an application stay dead after a release. Each node examines the applications of which it
 * has lost connections, and does nothing otherwise. Not thread-safe; blocks.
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
    private final Map<InstanceScope, Integer> confirmations = new HashMap<>();
    // By environment, so that a round reads the audit log once.
    private final Map<String, RecentWrites> writes = new HashMap<>();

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
    }

    public void runRound() {
        Set<InstanceScope> applications = local.listApplications();
        confirmations.keySet().retainAll(applications);
        writes.clear();
        for (InstanceScope each : applications) {
            try {
                CrashReport found = findCrash(each).orElse(null);
                // In a crash loop, instances are connected now and then, so one good round does not reset the count.
                if (found == null) confirmations.computeIfPresent(each, (same, count) -> count > 1 ? count - 1 : null);
                else if (confirmations.merge(each, 1, Integer::sum) >= ROUNDS_TO_CONFIRM) report(each, found);
            } catch (AttuneException e) {
                // While the cluster is unavailable, instances cannot reconnect either.
                confirmations.remove(each);
                LOG.debug("event=crashes-not-checked", e);
            }
        }
    }

    private Optional<CrashReport> findCrash(InstanceScope application) {
        long since = clock.millis() - WINDOW_MILLIS;
        Transactions reads = new Transactions(store);
        Map<Coordinate, Pointer> used = reads.read(ReadLevel.STALE, view -> findUsed(view, application));
        Map<Coordinate, Long> moved = findMoved(used, since);
        local.forget(application, loss -> moved.isEmpty() || loss.lostMillis() < since);
        List<Loss> losses = new ArrayList<>(local.list(application));
        if (losses.isEmpty()) return Optional.empty();
        for (CompletableFuture<Bytes> each : peers.apply(Records.write(application)))
            losses.addAll(Futures.await(each.thenApply(response -> List.of(Records.read(response, Loss[].class)))
                    .exceptionally(failure -> List.of())));
        if (handshakesFailing.getAsBoolean()) losses.removeIf(each -> !each.failedStart() && !each.exited());
        // This spares listing a large fleet that has lost a few connections, or has reconnected.
        if (losses.size() <= countVoters(application)) return Optional.empty();
        FleetView<List<InstanceRecord>> fleet = Futures.await(
                directory.list(application.environment(), application.application(), ReadLevel.LINEARIZABLE));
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
        if (isRepaired(recent, used.keySet(), losses, connected)) return Optional.empty();
        List<CrashReport.Suspect> suspects = reads.read(ReadLevel.STALE, view -> listSuspects(view, moved, recent));
        // Of the writes that the instances have only started with, the last one is the likely cause.
        List<CrashReport.Suspect> last =
                suspects.stream().max(Comparator.comparingLong(CrashReport.Suspect::reachedMillis)).stream()
                        .toList();
        return toReport(application, suspects, moved, each -> CrashTally.count(each, losses, connected))
                .or(() -> toReport(application, last, moved, each -> CrashTally.countStarted(each, losses, connected)));
    }

    /** Leaves out the instances that are absent because of their token. One that has returned with a new token counts like any other. */
    private static void removeCutOff(List<Loss> losses, Set<String> connected) {
        Map<String, Boolean> lastWasCutOff = new HashMap<>();
        losses.sort(Comparator.comparingLong(Loss::lostMillis));
        for (Loss each : losses) lastWasCutOff.put(each.instance(), each.cutOff());
        losses.removeIf(
                each -> lastWasCutOff.getOrDefault(each.instance(), false) && !connected.contains(each.instance()));
    }

    private static Optional<CrashReport> toReport(
            InstanceScope application,
            List<CrashReport.Suspect> suspects,
            Map<Coordinate, Long> moved,
            Function<CrashReport.Suspect, CrashTally> deaths) {
        List<CrashReport> reports = new ArrayList<>();
        for (CrashReport.Suspect suspect : suspects) {
            CrashTally tally = deaths.apply(suspect);
            if (tally.isAlarming())
                reports.add(new CrashReport(
                        application.application(),
                        suspect,
                        List.of(suspect.timeMillis()),
                        tally.died(),
                        tally.instances(),
                        moved.getOrDefault(suspect.file(), 0L)));
        }
        return reports.stream()
                .sorted(Comparator.comparingLong(each -> each.suspect().timeMillis()))
                .reduce(CrashReport::merge);
    }

    private int countVoters(InstanceScope application) {
        var selection = InstanceDirectory.Selection.of(application.environment(), application.application());
        return Futures.await(directory.query(selection, new InstanceQuery.Ids(), ReadLevel.STALE)).value().stream()
                .flatMap(part -> part.result().voting().values().stream())
                .mapToInt(List::size)
                .sum();
    }

    /** Returns whether the deaths have ended with a write, after which an instance has connected. */
    private static boolean isRepaired(
            RecentWrites recent, Set<Coordinate> files, List<Loss> losses, Map<String, Long> connected) {
        long lastLoss = losses.stream().mapToLong(Loss::lostMillis).max().orElse(0);
        return !connected.isEmpty() && recent.hasWriteBetween(files, lastLoss, Collections.max(connected.values()));
    }

    private static Map<Coordinate, Pointer> findUsed(StoreView view, InstanceScope application) {
        return new ImportGraph(view, application.environment())
                .findUsedBy(application.application(), (file, pointer) -> List.of(pointer.stable()));
    }

    /** Returns the files that may have changed recently, each with its current release. */
    private static Map<Coordinate, Long> findMoved(Map<Coordinate, Pointer> used, long sinceMillis) {
        Map<Coordinate, Long> moved = new LinkedHashMap<>();
        used.forEach((file, pointer) -> {
            if (pointer.timeMillis() >= sinceMillis && !PolicyTexts.isPolicy(file)) moved.put(file, pointer.stable());
        });
        return moved;
    }

    private static List<CrashReport.Suspect> listSuspects(
            StoreView view, Map<Coordinate, Long> files, RecentWrites recent) {
        List<CrashReport.Suspect> suspects = new ArrayList<>();
        files.forEach((file, current) -> suspects.addAll(recent.listSuspects(view, file, current)));
        return suspects;
    }

    /** Of several nodes that notice the same crash, only one stores it. */
    private void report(InstanceScope application, CrashReport found) {
        Bytes key = CrashReport.key(application);
        Optional<KeyValue> stored = store.one(key, ReadLevel.LINEARIZABLE);
        Optional<CrashReport> earlier = stored.map(each -> CrashReport.decode(each.value()));
        boolean known = earlier.filter(each -> Collections.max(each.times()) >= Collections.max(found.times()))
                .isPresent();
        // A release during a crash loop must not replace those that may have started it.
        CrashReport report = earlier.filter(
                        each -> each.suspect().timeMillis() <= found.suspect().timeMillis()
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
        local.forget(application, any -> true);
        confirmations.remove(application);
    }
}
