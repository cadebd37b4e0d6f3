package dev.attune.api.apply;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Files to compare with their current releases.
 *
 * @param from the environment that encrypted values come from; null for this one
 */
public record DriftRequest(@Nullable String from, List<DesiredFile> files) {
    /** The maximum number of files. */
    public static final int FILES_PER_REQUEST = 1_000;

    public DriftRequest {
        files = List.copyOf(files);
    }
}
