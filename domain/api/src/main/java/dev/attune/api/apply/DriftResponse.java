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
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DriftResponse(List<FileDrift> files, @Nullable List<CodedWarning> codedWarnings) {}
