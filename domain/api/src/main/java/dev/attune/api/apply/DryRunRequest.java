package dev.attune.api.apply;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates changes in order, each as if the earlier ones were released.
 *
 * @param release whether the caller is about to release them, so that freezes and the permission to release count
 */
public record DryRunRequest(@Nullable String from, boolean release, List<List<DesiredFile>> changes) {
    public DryRunRequest {
        changes = changes.stream().map(List::copyOf).toList();
    }
}
