package dev.attune.services.delivery.changes;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.changes.StoredChanges.StoredChange;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which content of a change each approver has read, so that an approval without a digest is bound to a content
 * too. An approver who has never read the change approves the content that was submitted first. Thread-safe.
 */
final class ReviewReceipts {
    private static final Logger LOG = LoggerFactory.getLogger(ReviewReceipts.class);
    private static final String FOLDER = "change-read/";

    private final KeyspaceClient reads;

    ReviewReceipts(KeyspaceClient reads) {
        this.reads = reads;
    }

    /** Records that an approver has read this content. Never fails: a missing receipt does not widen what is approved. */
    void recordRead(StoredChange held, String approver, String digest) {
        Bytes key = key(held, "by/" + approver);
        try {
            Optional<String> known = find(key);
            if (!known.equals(Optional.of(digest))) {
                reads.run(new Operation.Txn(held.unchanged(), List.of(put(key, digest)), List.of()));
            }
        } catch (RuntimeException failure) {
            LOG.debug("event=review-not-recorded", failure);
        }
    }

    /** Returns the operations that retain the digest of the first submitted content when a change is reopened. */
    List<Operation> planReopen(StoredChange held, String digest) {
        Bytes key = key(held, "submitted");
        return find(key).isPresent() ? List.of() : List.of(put(key, digest));
    }

    /**
     * Fails with {@code CONFLICT} unless the approver has reviewed the current content.
     *
     * @param reviewed the digest that the approver sent; empty to use the receipts
     */
    void requireReviewed(StoredChange held, String approver, String reviewed, String current) {
        String expected = reviewed.isEmpty()
                ? reads
                        .keys(List.of(key(held, "by/" + approver), key(held, "submitted")), ReadLevel.LINEARIZABLE)
                        .stream()
                        .filter(Objects::nonNull)
                        .findFirst()
                        .map(each -> each.value().toUtf8())
                        .orElse(current)
                : reviewed;
        if (!expected.equals(current))
            throw new AttuneException(
                    ErrorCode.CONFLICT,
                    "Change " + held.change().id() + " was edited, and you have not reviewed its current content"
                            + " (expected: read it with attune change show, then approve it).");
    }

    private Optional<String> find(Bytes key) {
        return reads.one(key, ReadLevel.LINEARIZABLE).map(KeyValue::value).map(Bytes::toUtf8);
    }

    private static Operation put(Bytes key, String digest) {
        return Operation.Put.of(key, Bytes.utf8(digest));
    }

    private static Bytes key(StoredChange held, String name) {
        return SystemKeys.of(FOLDER + held.environment() + "/" + held.change().id() + "/" + name);
    }
}
