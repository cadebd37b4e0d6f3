package dev.attune.api.apply;

import java.util.List;

/**
 * The result of a dry run.
 *
 * @param changes the valid files; a change that exceeds a transaction is split
 */
public record DryRunResponse(List<ValidChange> changes, List<FileProblem> problems) {}
