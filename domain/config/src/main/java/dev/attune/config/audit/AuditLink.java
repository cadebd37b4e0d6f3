package dev.attune.config.audit;

import dev.attune.config.record.Digits;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;

/**
 * An audit record in the hash chain. Altering, removing or moving a link invalidates every later hash.
 *
 * @param number 1, 2, 3 … without gaps
 * @param revision the store revision of the recorded change
 * @param previous the hash of the previous link; empty for the first
 * @param hash the hash of the number, the revision, {@code previous} and the record
 */
public record AuditLink(long number, long revision, String previous, String hash, AuditRecord record) {
    private static final String LOG = "audit/log/";

    /** Creates the link that follows the link with the hash {@code previous}. */
    public static AuditLink after(String previous, long number, long revision, AuditRecord record) {
        return new AuditLink(number, revision, previous, hash(previous, number, revision, record), record);
    }

    private static String hash(String previous, long number, long revision, AuditRecord record) {
        Bytes head = Bytes.utf8(previous + "\n" + number + "\n" + revision + "\n");
        return Digests.sha256(head.concat(record.withWrite(null).encode()));
    }

    /** Returns whether the hash matches the other fields. */
    public boolean intact() {
        return hash.equals(hash(previous, number, revision, record));
    }

    /** Returns the store key. */
    public Bytes key() {
        return key(number);
    }

    private static Bytes key(long number) {
        return SystemKeys.of(LOG + Digits.padded(number, 19));
    }

    /** Returns the key range of the links with {@code from <= number < to}. */
    public static KeyRange range(long from, long to) {
        return new KeyRange(key(from), key(to));
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static AuditLink decode(Bytes stored) {
        return Records.read(stored, AuditLink.class);
    }

    /**
     * The end of the chain.
     *
     * @param number the number of the last link; 0 for none
     * @param hash the hash of the last link; empty for none
     */
    public record Head(long number, String hash) {
        /** The head of an empty chain. */
        public static final Head EMPTY = new Head(0, "");

        /** Returns the store key. */
        public static Bytes key() {
            return SystemKeys.of("audit/head");
        }

        /**
         * Returns the store key that records the last link removed by retention. The remaining chain starts after it.
         */
        public static Bytes removedKey() {
            return SystemKeys.of("audit/removed");
        }

        public Bytes encode() {
            return Records.write(this);
        }

        public static Head decode(Bytes stored) {
            return Records.read(stored, Head.class);
        }
    }
}
