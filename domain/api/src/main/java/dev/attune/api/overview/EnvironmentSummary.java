package dev.attune.api.overview;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.attune.api.files.FileNamePage;
import java.util.List;

/** One entry for each application of an environment that has files. */
public record EnvironmentSummary(
        long revision,

        @JsonPropertyDescription("The file of each application that changed last.")
        List<FileNamePage.Entry> newest,

        @JsonPropertyDescription("The files that have canary rules.")
        List<Canary> canaries) {
    /** A file, and the names of its canary rules. */
    public record Canary(String application, String cluster, String file, List<String> rules) {}
}
