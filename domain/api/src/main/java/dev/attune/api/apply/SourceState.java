package dev.attune.api.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files that a source manages, and the IDs of the changes that it tracks.
 *
 * @param emergencies the paths of the environment's files with an emergency release, a rollback or a stopped rollout
 *     that their source has not caught up with
 * @param commit null if the source has applied no commit
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SourceState(
        List<ManagedPath> files,
        List<String> changes,
        @Nullable List<String> emergencies,
        @Nullable AppliedCommit commit) {}
