package dev.attune.store;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;

/**
 * Encodes one change of a key for the {@link RevisionStore}: kind, create revision, version, lease, key, value and
 * checksum. The revision is not stored, because it is the record's address.
 */
final class ChangeRecord {
    private static final int PUT = 1;
    private static final int DELETE = 2;

    private ChangeRecord() {}

    /** Encodes a change. A delete has version 0. */
    static byte[] encode(KeyValue change, int sub) {
        Bytes key = change.key();
        Bytes value = change.value();
        byte[] out = new byte[sizeWithoutValue(change) + value.size()];
        out[0] = (byte) (change.isDeleted() ? DELETE : PUT);
        int at = varint(out, 1, change.createRevision());
        at = varint(out, at, change.version());
        at = varint(out, at, change.leaseId());
        at = varint(out, at, key.size());
        System.arraycopy(key.unsafeArray(), 0, out, at, key.size());
        at += key.size();
        System.arraycopy(value.unsafeArray(), 0, out, at, value.size());
        return SealedRecord.seal(out, change.modRevision(), sub);
    }

    static KeyValue decode(Bytes record, long revision, int sub) {
        return decode(record, revision, sub, true);
    }

    /** Decodes a record without copying its value. The checksum still covers the value. */
    static KeyValue withoutValue(Bytes record, long revision, int sub) {
        return decode(record, revision, sub, false);
    }

    private static KeyValue decode(Bytes record, long revision, int sub, boolean withValue) {
        byte[] all = SealedRecord.check(record, revision, sub);
        try {
            Decoder in = new Decoder(all, 0, all.length - SealedRecord.SEAL_BYTES);
            int kind = in.byteValue();
            long create = in.varint();
            long version = in.varint();
            long lease = in.varint();
            Bytes key = in.bytes();
            Bytes value = withValue ? Bytes.wrap(in.rest()) : Bytes.EMPTY;
            if (kind != PUT && kind != DELETE || (kind == DELETE) != (version == 0))
                throw SealedRecord.damaged(revision, sub);
            return new KeyValue(key, value, create, revision, version, lease);
        } catch (MalformedException e) {
            throw new DamagedStateException("record at revision " + revision + "." + sub + ": malformed", e);
        }
    }

    static int sizeWithoutValue(KeyValue change) {
        return 1
                + Encoder.sizeOf(change.createRevision())
                + Encoder.sizeOf(change.version())
                + Encoder.sizeOf(change.leaseId())
                + Encoder.sizeOf(change.key().size())
                + change.key().size()
                + SealedRecord.SEAL_BYTES;
    }

    private static int varint(byte[] out, int from, long value) {
        int at = from;
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            out[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        out[at++] = (byte) rest;
        return at;
    }
}
