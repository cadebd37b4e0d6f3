package dev.attune.config.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.record.Digits;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An audit record in the hash chain. Altering, removing or moving a link invalidates every later hash. Before format 5, a link is stored like this,
 * with a copy of its record. Later ones are read from a {@link ChainPage}.
 *
 * @param number 1, 2, 3 … without gaps
 * @param revision the store revision of the recorded change
 * @param previous the hash of the previous link; empty for the first
 * @param hash the hash of the number, the revision, {@code previous} and the record
 */
public record AuditLink(long number, long revision, String previous, String hash, AuditRecord record) {
    private static final String LOG = "audit/log/";

    /** Creates the link that follows the link with the hash {@code previous}, in the form before format 5. */
    public static AuditLink after(String previous, long number, long revision, AuditRecord record) {
        // Some versions that verify this form do not know the record of a write.
        String hash =
                computeHash(previous, number, revision, record.withWrite(null).encode());
        return new AuditLink(number, revision, previous, hash, record);
    }

    /** Returns the hash of a link to an encoded record. */
    public static String computeHash(String previous, long number, long revision, Bytes record) {
        StringBuilder head = new StringBuilder(previous.length() + 24);
        head.append(previous)
                .append('\n')
                .append(number)
                .append('\n')
                .append(revision)
                .append('\n');
        return Digests.sha256(Bytes.utf8(head.toString()), record);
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
     * The part of the chain that is in pages. Its records are ordered by revision and id, and all later records are pending.
     *
     * @param after the number of the last link before the pages; 0 for none
     * @param revision the revision of the last record
     * @param id the id of the last record
     */
    public record PagedPart(long after, long revision, String id) {}

    /**
     * The end of the chain.
     *
     * @param number the number of the last link; 0 for none
     * @param hash the hash of the last link; empty for none
     * @param paged null until a link is stored in a page
     */
    public record Head(
            long number,
            String hash,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable PagedPart paged) {
        /** The head of an empty chain. */
        public static final Head EMPTY = new Head(0, "");

        public Head(long number, String hash) {
            this(number, hash, null);
        }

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

        /** Decodes a head; that of an empty chain if its key does not exist. */
        public static Head read(Optional<KeyValue> stored) {
            return stored.map(each -> Records.read(each.value(), Head.class)).orElse(EMPTY);
        }
    }
}
