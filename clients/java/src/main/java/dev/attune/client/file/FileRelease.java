package dev.attune.client.file;

import dev.attune.model.config.Release;
import java.util.List;

/**
 * The result of reading or publishing a file.
 *
 * @param created whether the call created the release; false for reads, and if the content was already current
 * @param revision the store revision at the time of the response
 * @param warnings the warnings of a write, as in the REST API, such as an application that has not checked it; empty for reads
 */
public record FileRelease(Release release, boolean created, long revision, List<String> warnings) {

    /** Copies the warnings. */
    public FileRelease {
        warnings = List.copyOf(warnings);
    }

    /** Creates a result without warnings. */
    public FileRelease(Release release, boolean created, long revision) {
        this(release, created, revision, List.of());
    }
}
