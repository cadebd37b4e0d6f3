package dev.attune.api.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.api.warnings.CodedWarning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a dry run.
 *
 * @param changes the valid files; a change that exceeds a transaction is split
 * @param conditions the approvals and freezes that a release would meet; null for none
 * @param codedWarnings null for none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DryRunResponse(
        List<ValidChange> changes,
        List<FileProblem> problems,
        @Nullable List<String> conditions,
        @Nullable List<CodedWarning> codedWarnings) {}
