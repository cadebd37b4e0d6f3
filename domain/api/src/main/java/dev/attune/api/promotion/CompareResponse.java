package dev.attune.api.promotion;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The files that differ between two environments. */
public record CompareResponse(String from, String to, int equalFiles, List<File> files) {
    /** One file. Release 0 means that the environment does not have it. */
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
                    List<String> lines) {}
}
