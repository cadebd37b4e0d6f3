package dev.attune.autopilot.flags;

import dev.attune.autopilot.signals.LeaderFlagLogs;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.health.flags.FlagLog;
import dev.attune.model.Bytes;
import dev.attune.model.flags.FlagReport;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.instances.flags.EvaluatedFlags;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Stores the first use of a flag at once, and later ones once an hour. It runs on the leader. Not thread-safe; blocks. */
public final class EvaluatedFlagRecorder {
    private static final long PRECISION_MILLIS = Duration.ofHours(1).toMillis();

    private final KeyspaceClient store;
    private final LeaderFlagLogs logs;
    private final Clock clock;
    // The uses in the last round. Their times do not tell which are new, because a report can be added long after its
    // time.
    private final Map<InstanceScope, List<EvaluatedFlags.Entry>> recorded = new HashMap<>();

    public EvaluatedFlagRecorder(KeyspaceClient store, LeaderFlagLogs logs, Clock clock) {
        this.store = store;
        this.logs = logs;
        this.clock = clock;
    }

    /** Returns the uses that the leader has in memory. */
    static List<EvaluatedFlags.Entry> listUses(FlagLog log) {
        return log.listUses().entrySet().stream()
                .map(each -> new EvaluatedFlags.Entry(
                        each.getKey().flag(), each.getKey().origin(), each.getValue()))
                .toList();
    }

    public void runRound() {
        long now = clock.millis();
        var applications = Set.copyOf(logs.listApplications());
        recorded.keySet().retainAll(applications);
        for (InstanceScope application : applications) {
            List<EvaluatedFlags.Entry> seen = logs.read(application, EvaluatedFlagRecorder::listUses);
            if (!seen.equals(recorded.getOrDefault(application, List.of()))) record(application, seen, now);
            recorded.put(application, seen);
        }
    }

    private void record(InstanceScope application, List<EvaluatedFlags.Entry> seen, long nowMillis) {
        Bytes key = EvaluatedFlags.key(application);
        EvaluatedFlags stored = store.one(key, ReadLevel.STALE)
                .map(EvaluatedFlags::decode)
                .orElse(new EvaluatedFlags(application.application(), List.of()));
        Map<FlagReport.Use, Long> before = stored.toMap();
        EvaluatedFlags merged = stored.merge(seen, nowMillis);
        if (merged.toMap().entrySet().stream()
                .anyMatch(each -> each.getValue() - before.getOrDefault(each.getKey(), 0L) >= PRECISION_MILLIS))
            store.run(new Operation.Txn(List.of(), List.of(Operation.Put.of(key, Records.write(merged))), List.of()));
    }
}
