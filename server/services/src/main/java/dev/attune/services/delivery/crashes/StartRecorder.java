package dev.attune.services.delivery.crashes;

import dev.attune.config.instance.GoodStarts;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.config.release.Lookup;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.instances.Instances;
import dev.attune.services.instances.OverdueRestarts;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stores the {@link GoodStarts} of this node's instances, with at most one write for each application in a round. Not thread-safe; blocks. */
final class StartRecorder {
    private static final int RECORD_BYTES_MAX = 512 << 10;
    private static final List<Long> STORED_UPTIMES_MILLIS =
            List.of(30_000L, 60_000L, 120_000L, 240_000L, GoodStarts.PROVEN_MILLIS);

    private final KeyspaceClient store;
    private final Instances instances;
    private final LostConnections connections;
    // With the uptime that was last stored.
    private final Map<LostConnections.NewProcess, GoodStarts.Start> watched = new HashMap<>();
    private final Map<InstanceScope, Set<String>> storedKeys = new HashMap<>();

    StartRecorder(KeyspaceClient store, Instances instances, LostConnections connections) {
        this.store = store;
        this.instances = instances;
        this.connections = connections;
    }

    void runRound(long nowMillis) {
        List<InstanceRecord> records = instances.listRecords();
        watch(records);
        Map<InstanceScope, Map<LostConnections.NewProcess, GoodStarts.Start>> due = new HashMap<>();
        watched.forEach((process, start) -> {
            long uptime = nowMillis - start.timeMillis();
            for (long each : STORED_UPTIMES_MILLIS)
                if (start.uptimeMillis() < each && each <= uptime)
                    due.computeIfAbsent(process.application(), first -> new HashMap<>())
                            .put(process, toStart(process, start.releases(), each));
        });
        Map<InstanceScope, Set<String>> keys = OverdueRestarts.listWaitingKeys(records);
        storedKeys.keySet().retainAll(keys.keySet());
        keys.forEach((application, names) -> {
            if (!names.equals(storedKeys.get(application))) due.putIfAbsent(application, Map.of());
        });
        due.forEach((application, starts) -> {
            Set<String> names = keys.getOrDefault(application, Set.of());
            if (!save(application, starts.values(), names)) return;
            storedKeys.put(application, names);
            watched.putAll(starts);
        });
        watched.forEach((process, start) -> {
            if (start.uptimeMillis() == GoodStarts.PROVEN_MILLIS) connections.forget(process);
        });
    }

    private void watch(List<InstanceRecord> records) {
        Set<LostConnections.NewProcess> running = connections.listNewProcesses();
        watched.keySet().retainAll(running);
        if (watched.size() == running.size()) return;
        Map<InstanceRecord.Spec, Map<String, Long>> offered = new HashMap<>();
        for (InstanceRecord each : records) offered.put(each.spec(), each.offered());
        for (LostConnections.NewProcess each : running) {
            Map<String, Long> releases = offered.getOrDefault(InstanceRecord.Spec.of(each.spec()), Map.of());
            if (!releases.isEmpty()) watched.putIfAbsent(each, toStart(each, releases, 0));
        }
    }

    private static GoodStarts.Start toStart(
            LostConnections.NewProcess process, Map<String, Long> releases, long uptimeMillis) {
        InstanceSpec spec = process.spec();
        return new GoodStarts.Start(
                GoodStarts.readVersion(spec),
                Lookup.order(spec.cluster(), spec.dataCentre()),
                releases,
                process.connectedMillis(),
                uptimeMillis);
    }

    /** Returns false if another node was faster, so that the next round must try again. */
    private boolean save(InstanceScope application, Collection<GoodStarts.Start> starts, Set<String> restartKeys) {
        Bytes key = GoodStarts.key(application);
        Optional<KeyValue> stored = store.one(key, ReadLevel.STALE);
        GoodStarts before = GoodStarts.decode(stored);
        GoodStarts after = before.withRestartKeys(restartKeys);
        for (GoodStarts.Start each : starts) after = after.with(each);
        if (after.equals(before) || after.starts().isEmpty()) return true;
        Compare unchanged =
                Compare.modRevisionIs(key, stored.map(KeyValue::modRevision).orElse(0L));
        return Records.write(after, RECORD_BYTES_MAX)
                .map(value -> store.run(
                                new Operation.Txn(List.of(unchanged), List.of(Operation.Put.of(key, value)), List.of()))
                        .succeeded())
                .orElse(true);
    }
}
