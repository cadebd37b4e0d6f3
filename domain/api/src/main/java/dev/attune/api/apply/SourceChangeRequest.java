package dev.attune.api.apply;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Submits one change, unless the source has already submitted the same change.
 *
 * @param release whether to release the change if it is approved
 * @param retry whether to try a change again that was rejected or rolled back
 */
public record SourceChangeRequest(
        @Nullable String from, String message, boolean release, boolean retry, List<DesiredFile> files) {
    public SourceChangeRequest {
        Objects.requireNonNull(message, "message");
        files = List.copyOf(files);
    }
}
