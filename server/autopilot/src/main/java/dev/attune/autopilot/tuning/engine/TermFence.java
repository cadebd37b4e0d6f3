package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.services.keyspace.KeyspaceClient;
import java.util.List;
import java.util.Optional;

/**
 * Fences decisions by the leader's term: who leads writes its term down before it decides, and every decision compares that
 * nobody wrote a later one. So a leader that does not know yet that it was deposed decides nothing more.
 *
 * <p>Used by one turn at a time.
 */
final class TermFence {
    private final KeyspaceClient reads;
    private long claimed = -1;
    private long sinceMillis;

    TermFence(KeyspaceClient reads) {
        this.reads = reads;
    }

    /** Since when this leader may decide, in milliseconds of the epoch. */
    long sinceMillis() {
        return sinceMillis;
    }

    /**
     * What decisions of this turn compare; nothing when none may be taken yet, or any more.
     *
     * @param term in which this node leads
     */
    Optional<Compare> hold(TuningSnapshot snapshot, long term, long nowMillis) {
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
        // The next turn reads it and goes on.
        return Optional.empty();
    }

    private void claim(long term, long nowMillis) {
        claimed = term;
        sinceMillis = nowMillis;
    }
}
