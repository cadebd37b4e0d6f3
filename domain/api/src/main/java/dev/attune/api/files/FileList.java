package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;

/** The files of an application. */
public record FileList(long revision, List<Entry> files) {
    /** A file and its current release. */
    public record Entry(
            @JsonUnwrapped FileLocation location,
            long release,
            long revision,
            String author,
            String time,
            String sha256) {}
}
