package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of an environment's files. */
public record FileNamePage(
        long revision,
        List<Entry> files,

        @JsonPropertyDescription("The start of the next page; null on the last page.") @Nullable String after) {
    /** A file and the number and time of its current release. */
    public record Entry(String application, String cluster, String file, long release, String time) {}
}
