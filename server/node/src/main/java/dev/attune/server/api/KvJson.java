package dev.attune.server.api;

import static dev.attune.api.ApiValues.emptyToNull;

import dev.attune.api.kv.KvChangeEvent;
import dev.attune.api.kv.KvEntry;
import dev.attune.api.kv.KvRange;
import dev.attune.api.kv.LeaseInfo;
import dev.attune.api.kv.TxnResponse;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.OperationResult;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts keys, events and results to the records of the REST API. With {@code base64}, text is encoded too. */
final class KvJson {
    private KvJson() {}

    /** Bytes in one of their two JSON forms. */
    private record Encoded(@Nullable String text, @Nullable String base64) {}

    static KvEntry toEntry(KeyValue kv, boolean base64) {
        Encoded key = encode(kv.key(), base64);
        Encoded value = kv.isDeleted() ? new Encoded(null, null) : encode(kv.value(), base64);
        return new KvEntry(
                key.text,
                key.base64,
                value.text,
                value.base64,
                kv.createRevision(),
                kv.modRevision(),
                kv.version(),
                Long.toString(kv.leaseId()));
    }

    static LeaseInfo.Key toLeaseKey(Bytes key) {
        Encoded encoded = encode(key, false);
        return new LeaseInfo.Key(encoded.text, encoded.base64);
    }

    static KvRange toRange(OperationResult.Range range, boolean base64) {
        return new KvRange(toEntries(range.keyValues(), base64), range.more(), range.count());
    }

    static KvChangeEvent.Entry toEvent(Event event, boolean base64) {
        return new KvChangeEvent.Entry(
                event.isDelete() ? "delete" : "put",
                toEntry(event.keyValue(), base64),
                toEntryOrNull(event.previous(), base64));
    }

    static List<TxnResponse.Result> toResults(OperationResult.Txn txn, boolean base64) {
        return txn.results().stream().map(each -> toResult(each, base64)).toList();
    }

    private static TxnResponse.Result toResult(OperationResult result, boolean base64) {
        return result.match(new OperationResult.Cases<TxnResponse.Result>() {
            @Override
            public TxnResponse.Result range(OperationResult.Range range) {
                return new TxnResponse.Result(toRange(range, base64), null, null, null);
            }

            @Override
            public TxnResponse.Result put(OperationResult.Put put) {
                return new TxnResponse.Result(
                        null, new TxnResponse.Put(toEntryOrNull(put.previous(), base64)), null, null);
            }

            @Override
            public TxnResponse.Result delete(OperationResult.Delete delete) {
                var deleted =
                        new TxnResponse.Delete(delete.deleted(), emptyToNull(toEntries(delete.previous(), base64)));
                return new TxnResponse.Result(null, null, deleted, null);
            }

            @Override
            public TxnResponse.Result txn(OperationResult.Txn txn) {
                return new TxnResponse.Result(
                        null, null, null, new TxnResponse.Nested(txn.succeeded(), toResults(txn, base64)));
            }
        });
    }

    private static @Nullable KvEntry toEntryOrNull(@Nullable KeyValue kv, boolean base64) {
        return kv == null ? null : toEntry(kv, base64);
    }

    private static List<KvEntry> toEntries(List<KeyValue> all, boolean base64) {
        return all.stream().map(each -> toEntry(each, base64)).toList();
    }

    private static Encoded encode(Bytes bytes, boolean base64) {
        if (!base64) {
            try {
                return new Encoded(
                        StandardCharsets.UTF_8
                                .newDecoder()
                                .decode(ByteBuffer.wrap(bytes.unsafeArray()))
                                .toString(),
                        null);
            } catch (CharacterCodingException e) {
                // Not text: falls through to Base64, which loses nothing.
            }
        }
        return new Encoded(null, Base64.getEncoder().encodeToString(bytes.unsafeArray()));
    }
}
