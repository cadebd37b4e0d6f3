package dev.attune.services.delivery.changes;

import dev.attune.config.change.Change;
import dev.attune.model.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A draft as a caller has read it.
 *
 * @param change null if no change has this id yet
 */
public record DraftVersion(String id, @Nullable Change change, List<Bytes> texts) {
    public DraftVersion {
        texts = List.copyOf(texts);
    }
}
