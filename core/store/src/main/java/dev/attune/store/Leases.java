package dev.attune.store;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The leases and which keys are attached to each. Attachments are not stored: every change record names its lease. */
final class Leases {
    /** As etcd: 9 000 000 000 seconds, in milliseconds. */
    static final long TTL_MILLIS_MAX = 9_000_000_000_000L;

    /** The first sub of the lease records, which are stored at revision 0. */
    static final int FIRST_SUB = 1;

    private static final long SPACE = -1;

    // No lease has this id. Its record holds the term of the leader that expires leases, in place of a TTL.
    private static final long KEEPER = 0;

    // Includes the lease's record, and its deadline on the leader.
    private static final int LEASE_BYTES = 384;
    private static final int ATTACHMENT_BYTES = 40;

    private final TreeMap<Long, Held> byId = new TreeMap<>();
    private @Nullable Held keeper;
    private final SlotRecords slots = new SlotRecords(FIRST_SUB);
    private final HashSum hash;
    private long attachments;

    Leases(HashSum hash) {
        this.hash = hash;
    }

    int count() {
        return byId.size();
    }

    /** Returns about how much of the heap the leases take. Their keys are shared with the key index. */
    long heapBytes() {
        return (long) count() * LEASE_BYTES + attachments * ATTACHMENT_BYTES;
    }

    boolean exists(long id) {
        return byId.containsKey(id);
    }

    void grant(long id, long ttlMillis) {
        if (id == 0) throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "lease id: 0 (expected: not 0)");
        if (ttlMillis < 1 || ttlMillis > TTL_MILLIS_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "lease ttl: " + ttlMillis + " ms (expected: 1.." + TTL_MILLIS_MAX + " ms)");
        if (exists(id)) throw new AttuneException(ErrorCode.ALREADY_EXISTS, "lease " + id + " exists already");
        byId.put(id, stored(id, ttlMillis));
    }

    private Held stored(long id, long number) {
        byte[] record = new Encoder(32)
                .fixed64(id)
                .varint(number)
                .fixed32(0) // room for the seal
                .toArray();
        SealedRecord.seal(record, 0, FIRST_SUB);
        hash.add(SPACE, id, record, record.length);
        return new Held(number, slots.add(record), record, new TreeSet<>());
    }

    /** Makes the leader of {@code term} responsible for expiring leases. Refused if a later leader already is. */
    void setKeeper(long term) {
        Held before = keeper;
        if (before != null && before.ttlMillis() == term) return;
        if (before != null) {
            if (before.ttlMillis() > term) throw notKeeper(term, before.ttlMillis());
            hash.subtract(SPACE, KEEPER, before.record(), before.record().length);
            slots.remove(before.slot());
        }
        keeper = stored(KEEPER, term);
    }

    /** Fails unless the leader of {@code term} is responsible for expiring leases. */
    void requireKeeper(long term) {
        long kept = keeper == null ? 0 : keeper.ttlMillis();
        if (kept != term) throw notKeeper(term, kept);
    }

    private static AttuneException notKeeper(long term, long kept) {
        return new AttuneException(
                ErrorCode.CONFLICT, "term: " + term + " (expected: " + kept + ", whose leader keeps the leases)");
    }

    /** Returns a view of the lease's keys, in order. Fails for an unknown lease. */
    Set<Bytes> keysOf(long id) {
        Held held = byId.get(id);
        if (held == null) throw unknown(id);
        return Collections.unmodifiableSet(held.keys());
    }

    void remove(long id) {
        Held held = byId.remove(id);
        if (held == null) throw unknown(id);
        hash.subtract(SPACE, id, held.record(), held.record().length);
        slots.remove(held.slot());
        attachments -= held.keys().size();
    }

    /** Detaches {@code key} from one lease and attaches it to another; 0 is none. */
    void move(Bytes key, long from, long to) {
        if (from == to) return;
        Held old = from == 0 ? null : byId.get(from);
        if (old != null && old.keys().remove(key)) attachments--;
        Held now = to == 0 ? null : byId.get(to);
        if (now != null && now.keys().add(key)) attachments++;
    }

    @Nullable Lease get(long id) {
        Held held = byId.get(id);
        return held == null ? null : new Lease(id, held.ttlMillis());
    }

    Collection<Lease> all() {
        List<Lease> all = new ArrayList<>(byId.size());
        byId.forEach((id, held) -> all.add(new Lease(id, held.ttlMillis())));
        return all;
    }

    void load(int sub, Bytes stored) {
        byte[] record = SealedRecord.check(stored, 0, FIRST_SUB);
        try {
            Decoder in = new Decoder(record, 0, record.length - SealedRecord.SEAL_BYTES);
            long id = in.fixed64();
            long ttlMillis = in.varint();
            in.expectEnd();
            hash.add(SPACE, id, record, record.length);
            Held found = new Held(ttlMillis, slots.found(sub), record, new TreeSet<>());
            if (id == KEEPER) keeper = found;
            else byId.put(id, found);
        } catch (MalformedException e) {
            throw new DamagedStateException("lease record " + sub + ": malformed", e);
        }
    }

    void flush(RevisionStore revisions) {
        slots.flush(revisions);
    }

    static AttuneException unknown(long id) {
        return new AttuneException(ErrorCode.LEASE_NOT_FOUND, "lease " + id + " not found");
    }

    private record Held(long ttlMillis, int slot, byte[] record, Set<Bytes> keys) {}
}
