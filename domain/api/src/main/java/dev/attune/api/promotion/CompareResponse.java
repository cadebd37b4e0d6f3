package dev.attune.api.promotion;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The files that differ between two environments. */
public record CompareResponse(String from, String to, int equalFiles, List<File> files) {
    /** One file. Release 0 means that the environment does not have it. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record File(
            String application,
            String cluster,
            String file,
            String format,

            @JsonPropertyDescription(
                    "different, source-only, target-only, or not-compared for secrets that the caller may not read.")
            String status,

            long sourceRelease,
            long targetRelease,
            boolean environmentSpecific,
            List<ComparedKey> keys,

            @JsonPropertyDescription("For a text file, the lines that only the target (-) or the source (+) has.")
            List<String> lines,

            @JsonPropertyDescription("The name in the source, if it is another one.") @Nullable String sourceFile,

            @JsonPropertyDescription("For a file without keys, the same as kept of a key.") @Nullable String kept) {}
}
