package dev.attune.api.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.api.warnings.CodedWarning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of some files.
 *
 * @param files one entry for each file of the request, in the same order
 * @param codedWarnings the warnings of these entries, each with its path before the message; null for none
 * @param notes the manual edits that these files would overwrite; null for none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DriftResponse(
        List<FileDrift> files, @Nullable List<CodedWarning> codedWarnings, @Nullable List<String> notes) {
    /** Starts a note on a manual edit. The message of the change repeats it as a line. */
    public static final String OVERWRITES = "Overwrites the manual edit of ";
}
