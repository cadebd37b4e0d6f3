package dev.attune.api.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.api.warnings.CodedWarning;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of some files.
 *
 * @param files one entry for each file of the request, in the same order
 * @param codedWarnings the warnings of these entries, each with its path before the message; null for none
 * @param notes the manual edits that these files would keep or overwrite; null for none
 * @param kept the keys whose manual edits stay, by the path of their file. The name of a whole file is empty; null for none
 * @param overwritten the keys whose manual edits a content or a deletion would take back, likewise
 * @param onlyRecorded the paths that the source should submit although nothing changes, so that its next changes are recognized; null for none
 * @param stopped the paths that are refused because of a stopped edit or an emergency value; null for none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DriftResponse(
        List<FileDrift> files,
        @Nullable List<CodedWarning> codedWarnings,
        @Nullable List<String> notes,
        @Nullable Map<String, List<String>> kept,
        @Nullable Map<String, List<String>> overwritten,
        @Nullable List<String> onlyRecorded,
        @Nullable List<String> stopped) {
    /** Starts a note on a manual edit. The message of the change repeats it as a line. */
    public static final String OVERWRITES = "Overwrites the manual edit of ";
}
