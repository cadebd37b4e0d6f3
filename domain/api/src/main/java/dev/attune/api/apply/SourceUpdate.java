package dev.attune.api.apply;

import java.util.List;

/**
 * Completes a run.
 *
 * @param adopt unchanged files that the source manages from now on
 * @param forget the paths that it no longer manages
 * @param keepChanges the changes that are still wanted; its other open changes are withdrawn
 */
public record SourceUpdate(List<ManagedPath> adopt, List<String> forget, List<String> keepChanges) {
    public SourceUpdate {
        adopt = List.copyOf(adopt);
        forget = List.copyOf(forget);
        keepChanges = List.copyOf(keepChanges);
    }
}
