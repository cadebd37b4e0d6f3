package dev.attune.store;

import static dev.attune.store.RequestIndex.NONE;

import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.RequestId;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Records the applied requests and their results, so that retries are idempotent (G4).
 *
 * <p>A client's entries are dropped when it acknowledges their responses ({@link RequestId#completedBelow()}), and
 * those requests are refused from then on. The number of entries and the size of their results are limited: the oldest
 * entries are evicted first, and the oldest results are dropped before their entries. The content depends only on the
 * applied commands and their order.
 *
 * <p>The records are part of the state hash, so all versions must retain the same ones. They are in the
 * {@link RevisionStore}, and only their index is in memory.
 */
final class RequestTable {
    /** The maximum size of a retained result, in bytes. */
    static final int RESULT_BYTES_MAX = 64 << 10;

    /** The first sub of the request records, which are stored at revision 0. */
    static final int FIRST_SUB = 1 << 30;

    private static final long SPACE = -2;

    private static final long UNFLUSHED_BYTES_MAX = 1 << 20;

    private final RequestIndex index = new RequestIndex();
    private final BitSet withResult = new BitSet();
    private final SlotRecords slots = new SlotRecords(FIRST_SUB);
    private final RevisionStore revisions;
    private final HashSum hash;
    private final int entriesMax;
    private final long resultBytesMax;
    // No older entry has a result.
    private int nextToForget = NONE;
    private long nextOrder;
    private long resultBytes;
    private long unflushedBytes;

    RequestTable(RevisionStore revisions, HashSum hash, int entriesMax, long resultBytesMax) {
        this.revisions = revisions;
        this.hash = hash;
        this.entriesMax = entriesMax;
        this.resultBytesMax = resultBytesMax;
    }

    /** Returns the encoded response to a request that was applied before, or null for a new one. */
    byte @Nullable [] findResponse(RequestId id, long revision) {
        int slot = index.findFrom(id.clientId(), id.sequence());
        if (slot == NONE || index.sequence(slot) != id.sequence())
            return id.sequence() < index.floor(id.clientId()) ? alreadyApplied(revision) : null;
        Entry entry = Entry.decode(read(slot));
        return entry.result != null ? entry.result.unsafeArray() : alreadyApplied(entry.revision);
    }

    /** Stores the first response to {@code id}. */
    void remember(RequestId id, long revision, byte @Nullable [] result) {
        long client = id.clientId();
        long floor = Math.max(index.floor(client), id.completedBelow());
        for (int first = index.findFrom(client, 0);
                first != NONE && index.sequence(first) < floor;
                first = index.findFrom(client, 0)) drop(first);
        Bytes retained = result != null && result.length <= RESULT_BYTES_MAX ? Bytes.wrap(result) : null;
        byte[] record = new Entry(client, id.sequence(), floor, nextOrder++, revision, retained).encode();
        int slot = slots.add(record);
        index.add(slot, client, id.sequence(), floor);
        account(slot, record, retained != null);
        if (nextToForget == NONE) nextToForget = slot;
        while (index.size() > entriesMax) drop(index.oldest());
        while (resultBytes > resultBytesMax) forgetOldestResult();
        unflushedBytes += record.length;
        if (unflushedBytes > UNFLUSHED_BYTES_MAX) flush();
    }

    long heapBytes() {
        return index.heapBytes();
    }

    /** Indexes a stored record. {@link #finishLoading} follows the last. */
    void load(int sub, Bytes stored) {
        byte[] record = SealedRecord.check(stored, 0, FIRST_SUB);
        Entry entry = Entry.decode(record);
        int slot = slots.found(sub);
        index.load(slot, entry.client, entry.sequence, entry.floor, entry.order);
        account(slot, record, entry.result != null);
        nextOrder = Math.max(nextOrder, entry.order + 1);
    }

    void finishLoading() {
        index.finishLoading();
        nextToForget = index.oldest();
    }

    void flush() {
        slots.flush(revisions);
        unflushedBytes = 0;
    }

    /** The checksum of a request record does not cover its slot, so this compares the record with the index. */
    private byte[] read(int slot) {
        byte[] record = SealedRecord.check(slots.read(slot, revisions), 0, FIRST_SUB);
        Decoder in = new Decoder(record);
        if (in.fixed64() != index.client(slot) || in.varint() != index.sequence(slot))
            throw SealedRecord.damaged(0, FIRST_SUB + slot);
        return record;
    }

    private void drop(int slot) {
        discount(slot, read(slot));
        if (nextToForget == slot) nextToForget = index.newer(slot);
        index.remove(slot);
        slots.remove(slot);
    }

    /** The entry stays, and shows that the request was applied. */
    private void forgetOldestResult() {
        while (!withResult.get(nextToForget)) nextToForget = index.newer(nextToForget);
        byte[] record = read(nextToForget);
        discount(nextToForget, record);
        byte[] shorter = Entry.decode(record).withoutResult().encode();
        slots.set(nextToForget, shorter);
        account(nextToForget, shorter, false);
    }

    private void account(int slot, byte[] record, boolean hasResult) {
        hash.add(SPACE, index.client(slot), record, record.length);
        withResult.set(slot, hasResult);
        if (hasResult) resultBytes += record.length;
    }

    private void discount(int slot, byte[] record) {
        hash.subtract(SPACE, index.client(slot), record, record.length);
        if (withResult.get(slot)) resultBytes -= record.length;
    }

    private static byte[] alreadyApplied(long revision) {
        return ResultCodec.encode(CommandResult.refused(
                revision, ErrorCode.ALREADY_APPLIED, "applied before; its result is no longer kept"));
    }

    /**
     * One applied request.
     *
     * @param floor the client had the responses to all lower sequences. A client's newest entry is the last to be dropped, so the floor
     *     survives a restart without a record of its own
     * @param result null if it is not retained
     */
    private record Entry(
            long client,
            long sequence,
            long floor,
            long order,
            long revision,
            @Nullable Bytes result) {
        static Entry decode(byte[] record) {
            int end = record.length - SealedRecord.SEAL_BYTES;
            try {
                Decoder in = new Decoder(record, 0, end);
                return new Entry(
                        in.fixed64(),
                        in.varint(),
                        in.varint(),
                        in.varint(),
                        in.varint(),
                        in.bool() ? Bytes.wrap(Arrays.copyOfRange(record, end - in.remaining(), end)) : null);
            } catch (MalformedException e) {
                throw new DamagedStateException("request record: malformed", e);
            }
        }

        Entry withoutResult() {
            return new Entry(client, sequence, floor, order, revision, null);
        }

        byte[] encode() {
            Encoder out = new Encoder(48 + (result == null ? 0 : result.size()));
            out.fixed64(client)
                    .varint(sequence)
                    .varint(floor)
                    .varint(order)
                    .varint(revision)
                    .bool(result != null);
            if (result != null) out.raw(result.unsafeArray(), 0, result.size());
            return SealedRecord.seal(out.fixed32(0).toArray(), 0, FIRST_SUB);
        }
    }
}
