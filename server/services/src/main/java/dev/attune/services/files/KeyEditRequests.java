package dev.attune.services.files;

import dev.attune.api.ApiValues;
import dev.attune.api.drafts.DraftRequest;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.LiteralType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the key edits of a request's body. Invalid ones fail with {@code INVALID_ARGUMENT}. */
public final class KeyEditRequests {
    private static final int EDITS_MAX = 100;

    private KeyEditRequests() {}

    /** Returns no edits for null. */
    public static List<KeyEdit> toEdits(@Nullable List<DraftRequest.Edit> edits) {
        requireFew(ApiValues.orEmpty(edits).size());
        return FileRequests.checked(() ->
                ApiValues.orEmpty(edits).stream().map(KeyEditRequests::toEdit).toList());
    }

    /** Limits the edits of one request, because each parses the file again. */
    public static void requireFew(int count) {
        if (count > EDITS_MAX) throw FileRequests.invalid("edits: " + count + " (expected: <= " + EDITS_MAX + ")");
    }

    private static KeyEdit toEdit(DraftRequest.@Nullable Edit edit) {
        if (edit == null
                || ApiValues.orEmpty(edit.key()).isEmpty()
                || Boolean.TRUE.equals(edit.remove()) == (edit.value() != null))
            throw new IllegalArgumentException("edits: incomplete (expected: a key, and either a value or remove)");
        String type = edit.type();
        return new KeyEdit(
                ApiValues.orEmpty(edit.key()),
                edit.value(),
                type == null ? null : LiteralType.parse(type),
                edit.profile());
    }
}
