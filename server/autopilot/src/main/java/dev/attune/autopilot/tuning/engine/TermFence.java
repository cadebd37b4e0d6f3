package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.services.base.keyspace.KeyspaceClient;
import java.util.List;
import java.util.Optional;

/**
 * Fences decisions by the leader's term. A leader stores its term before it decides, and every decision is conditional
 * on no later term being stored. A deposed leader that has not noticed yet can therefore commit no more decisions.
 *
 * <p>Not thread-safe; used by one iteration at a time.
 */
final class TermFence {
    private final KeyspaceClient reads;
    private long claimed = -1;
    private long sinceMillis;

    TermFence(KeyspaceClient reads) {
        this.reads = reads;
    }

    /** Returns since when this leader may decide, in epoch milliseconds. */
    long sinceMillis() {
        return sinceMillis;
    }

    /**
     * Returns the condition for this iteration's transactions; empty if this node may not decide yet, or any more.
     *
     * @param term the term in which this node is the leader
     */
    Optional<Compare> acquire(TuningSnapshot snapshot, long term, long nowMillis) {
        long written = snapshot.find(TuneKeys.TERM)
                .map(each -> new Decoder(each.value()).varint())
                .orElse(-1L);
        Compare unchanged = snapshot.unchanged(TuneKeys.TERM);
        if (written > term) return Optional.empty();
        if (written == term) {
            if (claimed != term) claim(term, nowMillis);
            return Optional.of(unchanged);
        }
        Operation.Put put =
                Operation.Put.of(TuneKeys.TERM, new Encoder(10).varint(term).toBytes());
        KeyspaceClient.Done done = reads.run(new Operation.Txn(List.of(unchanged), List.of(put), List.of()));
        if (done.succeeded()) claim(term, nowMillis);
        // The next iteration reads the stored term and proceeds.
        return Optional.empty();
    }

    private void claim(long term, long nowMillis) {
        claimed = term;
        sinceMillis = nowMillis;
    }
}
