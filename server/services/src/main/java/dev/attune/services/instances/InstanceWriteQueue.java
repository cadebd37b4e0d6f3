package dev.attune.services.instances;

import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.config.instance.StoredRejection;
import dev.attune.http.memory.HeapSizes;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.rules.FleetRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which changes of this node's instances are written to the log, and when: a summary for each application, and the record of the first
 * instance that rejects a release, which triggers a notification. Thread-safe.
 */
final class InstanceWriteQueue implements Instances.Listener {
    /** After a restart, the earlier summaries stay for this long, so that writes and rollouts wait for the instances that reconnect. */
    static final long RECONNECT_MILLIS = FleetRules.RECONNECTION_MILLIS;

    // Reports wait, and longer in a larger fleet, so that all reports about one release cause one write.
    private static final long REPORT_MILLIS = 400;
    private static final int INSTANCES_PER_MILLI = 4;
    private static final int REJECTIONS_MAX = 8_000;
    private static final int REJECTED_FILES_MAX = 40;
    private static final int WRITES_MAX = 100;
    private static final int WRITE_BYTES_MAX = 512 << 10;

    private final Instances instances;
    private final Function<InstanceScope, VoterPresence> voters;
    private final LongSupplier monotonicMillis;
    private final Map<InstanceScope, Summary> summaries = new HashMap<>();
    private final Set<InstanceScope> changed = new LinkedHashSet<>();
    private final Map<Long, Bytes> storedKeys = new HashMap<>();
    // An empty value deletes the record.
    private final Map<Bytes, Optional<InstanceRecord>> records = new LinkedHashMap<>();
    // The keys of records that no transaction has included yet. Such a record needs no deletion.
    private final Set<Bytes> unwritten = new HashSet<>();
    private final Set<SeenRejection> rejections = new HashSet<>();
    // By connection. A record stays counted after it is written, because the store holds it.
    private final Map<Long, Reservation> rejectionMemory = new HashMap<>();

    private record SeenRejection(Summary application, String cluster, String file, long release) {}

    private static final class Summary {

        boolean mayBeStored;
        int written;
        boolean announcesReconnection;
        long dueMillis = Long.MAX_VALUE;
        int expected;
        boolean expectsVoter;
        long expectedUntilMillis;
        // The write of the application's StoredRejection that goes with the next summary; null for none.
        @Nullable Operation rejectionWrite;

        boolean rejectionDeleted;
        final Set<Long> rejectingConnections = new HashSet<>();
        final Set<Long> votingConnections = new HashSet<>();
    }

    InstanceWriteQueue(
            Instances instances, Function<InstanceScope, VoterPresence> voters, LongSupplier monotonicMillis) {
        this.voters = voters;
        this.instances = instances;
        this.monotonicMillis = monotonicMillis;
    }

    @Override
    public synchronized void changed(
            Instances.Change change, InstanceScope application, long connection, InstanceRecord record) {
        Summary summary = schedule(application, change == Instances.Change.UPDATED ? REPORT_MILLIS : 0);
        summary.rejectingConnections.remove(connection);
        if (change == Instances.Change.LEFT) summary.votingConnections.remove(connection);
        else if (record.votes()) summary.votingConnections.add(connection);
        if (change == Instances.Change.UPDATED) trackRejection(summary, application, connection, record);
        if (change == Instances.Change.LEFT) {
            Bytes key = storedKeys.remove(connection);
            if (key != null) deleteRecord(key);
            Reservation held = rejectionMemory.remove(connection);
            if (held != null) held.close();
            if (!summary.mayBeStored
                    && !(summary.rejectionWrite instanceof Operation.Put)
                    && instances.count(application) == 0) {
                summaries.remove(application);
                changed.remove(application);
            }
        } else {
            Set<String> files = noteRejections(summary, record);
            if (!files.isEmpty())
                storeRejection(connection, record.only(files::contains).withoutReadKeys());
        }
    }

    /**
     * Stores a rejection until no instance on this node rejects a release, and an instance has applied everything that
     * it was offered.
     */
    private static void trackRejection(
            Summary summary, InstanceScope application, long connection, InstanceRecord record) {
        Optional<StoredRejection> rejection = StoredRejection.find(record);
        if (rejection.isPresent()) {
            summary.rejectionWrite = Operation.Put.of(
                    StoredRejection.key(application), rejection.get().encode());
            summary.rejectionDeleted = false;
            summary.rejectingConnections.add(connection);
        } else if (!summary.rejectionDeleted && summary.rejectingConnections.isEmpty() && isUpToDate(record)) {
            summary.rejectionWrite = Operation.Delete.of(StoredRejection.key(application));
            summary.rejectionDeleted = true;
        }
    }

    private static boolean isUpToDate(InstanceRecord record) {
        return !record.states().isEmpty()
                && record.states().entrySet().stream()
                        .allMatch(each -> record.offered().getOrDefault(each.getKey(), 0L)
                                == each.getValue().release());
    }

    private void storeRejection(long connection, InstanceRecord record) {
        MemoryPool memory = instances.memory().subscriptions();
        long bytes =
                MemoryBudget.READ_WEIGHT * (InstanceSizes.estimateStatus(record) + HeapSizes.estimate(record.files()));
        if (!memory.admitOptional(bytes)) return;
        rejectionMemory
                .computeIfAbsent(connection, absent -> memory.reservation())
                .resize(bytes);
        store(connection, record);
    }

    private void store(long connection, InstanceRecord record) {
        boolean isFirst = !storedKeys.containsKey(connection);
        Bytes key = storedKeys.computeIfAbsent(
                connection, absent -> InstanceRecord.key(record.spec().toSpec(), instances.run() + "-" + connection));
        if (isFirst && !records.containsKey(key)) unwritten.add(key);
        records.put(key, Optional.of(record));
    }

    private void deleteRecord(Bytes key) {
        if (unwritten.remove(key)) records.remove(key);
        else records.put(key, Optional.empty());
    }

    private Summary schedule(InstanceScope application, long delayMillis) {
        Summary summary = summaries.computeIfAbsent(application, absent -> new Summary());
        long due = monotonicMillis.getAsLong() + Math.max(delayMillis, summary.written / INSTANCES_PER_MILLI);
        summary.dueMillis = Math.min(summary.dueMillis, due);
        changed.add(application);
        return summary;
    }

    /** Returns the rejected files to announce, preferring new rejections. Returns none unless the instance is the first on this node to reject a release. */
    private Set<String> noteRejections(Summary summary, InstanceRecord record) {
        List<String> files = new ArrayList<>();
        int fresh = 0;
        for (Map.Entry<String, InstanceRecord.State> each : record.states().entrySet()) {
            if (each.getValue().applied()) continue;
            if (rejections.size() == REJECTIONS_MAX) rejections.clear();
            if (rejections.add(new SeenRejection(
                    summary,
                    record.spec().cluster(),
                    each.getKey(),
                    each.getValue().release()))) files.add(fresh++, each.getKey());
            else files.add(each.getKey());
        }
        return fresh == 0 ? Set.of() : Set.copyOf(files.subList(0, Math.min(files.size(), REJECTED_FILES_MAX)));
    }

    /** Takes over a summary that an earlier process of this node wrote. */
    synchronized void inherit(InstanceScope application, InstanceSummary stored) {
        Summary summary = schedule(application, 0);
        summary.mayBeStored = true;
        summary.expected = Math.max(1, stored.instances());
        summary.expectsVoter = Boolean.TRUE.equals(stored.voting());
        summary.expectedUntilMillis = monotonicMillis.getAsLong() + RECONNECT_MILLIS;
    }

    /** Assumes that no earlier write succeeded. The caller then replays the instances. */
    synchronized void forgetWrites() {
        for (InstanceScope each : List.copyOf(summaries.keySet())) schedule(each, 0);
        rejections.clear();
    }

    /** Confirms the writes that {@link #takeDue} returned last. */
    synchronized void confirm() {
        summaries.entrySet().removeIf(each -> each.getValue().written == 0 && !changed.contains(each.getKey()));
    }

    synchronized boolean isEmpty() {
        return changed.isEmpty() && records.isEmpty();
    }

    /** Returns the operations of the next transaction. */
    synchronized List<Operation> takeDue(long leaseId) {
        List<Operation> writes = takeSummaries();
        int bytes = 0;
        var left = records.entrySet().iterator();
        while (left.hasNext() && writes.size() < WRITES_MAX && bytes < WRITE_BYTES_MAX) {
            var each = left.next();
            Bytes value = each.getValue().map(InstanceRecord::encode).orElse(Bytes.EMPTY);
            bytes += value.size();
            unwritten.remove(each.getKey());
            writes.add(
                    each.getValue().isEmpty()
                            ? Operation.Delete.of(each.getKey())
                            : Operation.Put.of(each.getKey(), value).withLease(leaseId));
            left.remove();
        }
        return writes;
    }

    private List<Operation> takeSummaries() {
        List<Operation> writes = new ArrayList<>();
        long now = monotonicMillis.getAsLong();
        for (Iterator<InstanceScope> left = changed.iterator(); left.hasNext() && writes.size() < WRITES_MAX; ) {
            InstanceScope application = left.next();
            Summary summary = Objects.requireNonNull(summaries.get(application));
            int count = instances.count(application);
            VoterPresence presence = findPresence(application, summary, count);
            boolean reconnects = presence == VoterPresence.RECONNECTING;
            boolean due = now >= summary.dueMillis || (summary.announcesReconnection && !reconnects);
            boolean incomplete = count < summary.expected
                    || (summary.expected > 0 && summary.expectsVoter && presence == VoterPresence.NONE);
            if (!due || (incomplete && now < summary.expectedUntilMillis)) continue;
            // The end of the wait for a voter is written too.
            if (!reconnects) left.remove();
            summary.announcesReconnection = reconnects;
            summary.mayBeStored = true;
            summary.written = count;
            summary.expected = 0;
            summary.dueMillis = Long.MAX_VALUE;
            if (summary.rejectionWrite != null) writes.add(summary.rejectionWrite);
            summary.rejectionWrite = null;
            Bytes key = InstanceSummary.key(application, instances.node());
            writes.add(
                    count == 0 && !reconnects
                            ? Operation.Delete.of(key)
                            : Operation.Put.of(
                                    key,
                                    new InstanceSummary(count, instances.run(), presence != VoterPresence.NONE)
                                            .encode()));
        }
        return writes;
    }

    /** An instance registers here before its voter does, and also leaves first. In between, it must stay announced as voting. */
    private VoterPresence findPresence(InstanceScope application, Summary summary, int count) {
        if (count > 0 && !summary.votingConnections.isEmpty()) return VoterPresence.CONNECTED;
        return voters.apply(application) == VoterPresence.NONE ? VoterPresence.NONE : VoterPresence.RECONNECTING;
    }

    /** Returns the transactions that delete all summaries of this node. Those with voters stay until the lease expires. */
    synchronized List<Operation.Txn> withdrawSummaries(long leaseId) {
        List<Operation> writes = new ArrayList<>();
        Bytes moving = new InstanceSummary(0, instances.run(), true).encode();
        summaries.forEach((application, summary) -> {
            Bytes key = InstanceSummary.key(application, instances.node());
            boolean hadVoters = summary.expected > 0
                    || findPresence(application, summary, instances.count(application)) != VoterPresence.NONE;
            writes.add(hadVoters ? Operation.Put.of(key, moving).withLease(leaseId) : Operation.Delete.of(key));
        });
        List<Operation.Txn> txns = new ArrayList<>();
        for (int from = 0; from < writes.size(); from += WRITES_MAX)
            txns.add(new Operation.Txn(
                    List.of(), writes.subList(from, Math.min(writes.size(), from + WRITES_MAX)), List.of()));
        return txns;
    }
}
