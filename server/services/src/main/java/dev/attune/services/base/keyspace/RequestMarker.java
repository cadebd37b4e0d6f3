package dev.attune.services.base.keyspace;

import dev.attune.config.record.Records;
import dev.attune.http.Request;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import java.util.Optional;

/**
 * Ties a caller's request id to the write that it has stored. The transaction of the write creates the marker, and fails if it exists, so the
 * revision of the marker is the number of the write.
 *
 * @param request a digest of the request. The id is its salt and is not stored, because the request may contain a secret
 * @param auditRecord the id of the audit record that describes the write
 */
public record RequestMarker(String request, String auditRecord) {
    // A full node still accepts deletions, with the keys that they put below audit/.
    private static final String FOLDER = "audit/request/";

    /** Returns the key range of all markers. */
    public static KeyRange all() {
        return KeyRange.prefix(SystemKeys.of(FOLDER));
    }

    /** Returns the key of a request with this id. Two tokens can have the same name, so an id belongs to a token. */
    public static Bytes toKey(Request request, String id) {
        String owned = String.join(
                "\n", request.principal().tokenId(), request.principal().name(), id);
        return SystemKeys.join(FOLDER, request.path("env"), "/", Digests.sha256(Bytes.utf8(owned)));
    }

    /** Returns the operation that stores the marker of a request; empty if it has no id. */
    static Optional<Operation.Put> plan(Request request, String auditRecord) {
        return request.findId()
                .map(id -> Operation.Put.of(
                        toKey(request, id), Records.write(new RequestMarker(request.digest(id), auditRecord))));
    }

    public static RequestMarker decode(KeyValue stored) {
        return Records.read(stored.value(), RequestMarker.class);
    }

    /** Returns whether a request with the id of this marker is the one that has stored it. */
    public boolean matches(Request retry) {
        return retry.findId().map(retry::digest).filter(request::equals).isPresent();
    }
}
