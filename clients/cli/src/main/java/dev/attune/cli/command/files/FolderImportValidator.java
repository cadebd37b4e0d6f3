package dev.attune.cli.command.files;

import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DryRunRequest;
import dev.attune.api.apply.DryRunResponse;
import dev.attune.api.apply.FileProblem;
import dev.attune.api.apply.ValidChange;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.apply.PlannedFile;
import dev.attune.cli.apply.SourceClient;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates a series of releases with a dry run on the server, in which each file sees the files before it. */
final class FolderImportValidator {
    /** The dry run is one request of at most 8 MiB, with the contents in Base64. */
    private static final int MEBIBYTES_MAX = 6;

    /** A dry run can fail with these codes although the releases would succeed. */
    private static final Set<ErrorCode> NO_DRY_RUN =
            Set.of(ErrorCode.NOT_FOUND, ErrorCode.PERMISSION_DENIED, ErrorCode.TOO_LARGE);

    private FolderImportValidator() {}

    /** Throws if the server would refuse a file. Returns the reason if the files could not be validated. */
    static Optional<String> validate(ApiClient client, Map<Coordinate, byte[]> files) {
        if (files.values().stream().mapToLong(each -> each.length).sum() > MEBIBYTES_MAX << 20)
            return Optional.of("the folder is larger than " + MEBIBYTES_MAX + " MiB");
        List<List<DesiredFile>> changes = new ArrayList<>();
        files.forEach((file, content) -> {
            String base64 = Base64.getEncoder().encodeToString(content);
            changes.add(List.of(new DesiredFile(PlannedFile.pathOf(file), null, base64, null, null)));
        });
        String environment = files.keySet().iterator().next().environment();
        try {
            requireAccepted(
                    new SourceClient(client, environment, "import").dryRun(new DryRunRequest(null, false, changes)));
            return Optional.empty();
        } catch (AttuneException e) {
            if (!NO_DRY_RUN.contains(e.code())) throw e;
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the code with which the release itself would fail, which decides the exit code. */
    private static ErrorCode findCode(FileProblem problem) {
        return Arrays.stream(ErrorCode.values())
                .filter(each -> each.name().equals(problem.code()))
                .findFirst()
                .orElse(ErrorCode.INVALID_ARGUMENT);
    }

    private static void requireAccepted(DryRunResponse result) {
        if (!result.problems().isEmpty())
            throw new AttuneException(
                    findCode(result.problems().get(0)),
                    result.problems().stream()
                            .map(each -> each.path() + ": " + each.problem())
                            .collect(Collectors.joining("\n")));
        for (ValidChange each : result.changes())
            if (!each.rolloutPolicy().isEmpty())
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        each.paths().get(0) + ": rollout policy " + each.rolloutPolicy()
                                + " requires a rollout. Use attune apply.");
    }
}
