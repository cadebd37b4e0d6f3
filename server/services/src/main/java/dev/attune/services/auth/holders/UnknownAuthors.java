package dev.attune.services.auth.holders;

import dev.attune.config.change.CommitAuthors;
import dev.attune.config.record.Excerpts;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.UserRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tells the reviewers of a change which of its Git authors the approval rule may not recognize. Blocks. */
public final class UnknownAuthors {
    private static final int NAMES_LENGTH_MAX = 200;

    private UnknownAuthors() {}

    /** Returns the message, with a warning if it has authors that match no user, login or token. */
    public static String addWarning(KeyspaceClient store, String message) {
        Map<String, List<String>> authors = CommitAuthors.findByAuthor(message);
        if (authors.isEmpty()) return message;
        Stream.concat(
                        store.range(UserRecord.all(), ReadLevel.STALE).stream()
                                .map(each -> UserRecord.decode(each.value()).name()),
                        store.range(KeyRange.prefix(TokenRecord.folder()), ReadLevel.STALE).stream()
                                .map(each ->
                                        TokenRecord.of(each.key(), each.value()).name()))
                .forEach(user -> authors.values()
                        .removeIf(names -> names.stream().anyMatch(name -> CommitAuthors.matches(name, user))));
        if (authors.isEmpty()) return message;
        return message + "\nThese authors match no known user, and may be able to approve: "
                + Excerpts.truncate(String.join(", ", authors.keySet()), NAMES_LENGTH_MAX);
    }
}
