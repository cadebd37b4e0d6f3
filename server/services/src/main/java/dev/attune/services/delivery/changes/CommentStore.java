package dev.attune.services.delivery.changes;

import dev.attune.api.ApiValues;
import dev.attune.api.changes.ChangeComment;
import dev.attune.config.record.Records;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.FileRequests;
import java.time.Clock;
import java.util.List;
import java.util.Locale;

/** Stores the comments of changes, with one key for each. Comments cannot be edited. Thread-safe. */
final class CommentStore {
    private static final int COMMENTS_MAX = 200;
    private static final int LENGTH_MAX = 4_000;

    private final KeyspaceClient keyspace;
    private final Audit audit;
    private final Clock clock;

    CommentStore(KeyspaceClient keyspace, Audit audit, Clock clock) {
        this.keyspace = keyspace;
        this.audit = audit;
        this.clock = clock;
    }

    /** Returns the comments of a change, oldest first. */
    List<ChangeComment> list(String environment, String id) {
        return keyspace.range(KeyRange.prefix(key(environment, id, "")), ReadLevel.LINEARIZABLE).stream()
                .map(each -> Records.read(each.value(), ChangeComment.class))
                .toList();
    }

    ChangeComment add(String environment, String id, String author, String text) {
        String stripped = text.strip();
        if (stripped.isEmpty() || stripped.length() > LENGTH_MAX)
            throw FileRequests.invalid("text: " + stripped.length() + " characters (expected: 1.." + LENGTH_MAX + ")");
        ChangeComment comment = new ChangeComment(author, ApiValues.time(clock.millis()), stripped);
        return append(environment, id, comment, list(environment, id).size());
    }

    private ChangeComment append(String environment, String id, ChangeComment comment, int position) {
        if (position >= COMMENTS_MAX)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION, "A change can have at most " + COMMENTS_MAX + " comments.");
        Bytes key = key(environment, id, String.format(Locale.ROOT, "%04d", position));
        List<Operation> writes = List.of(
                Operation.Put.of(key, Records.write(comment)),
                audit.record(comment.author(), "change.comment", environment + "/" + id, ""));
        return keyspace.run(new Operation.Txn(List.of(Compare.absent(key)), writes, List.of()))
                        .succeeded()
                ? comment
                : append(environment, id, comment, position + 1);
    }

    private static Bytes key(String environment, String id, String position) {
        return SystemKeys.of("change-comment/" + environment + "/" + id + "/" + position);
    }
}
