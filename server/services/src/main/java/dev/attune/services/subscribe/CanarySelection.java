package dev.attune.services.subscribe;

import dev.attune.config.release.Pointer;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.util.HashMap;
import java.util.Map;

/**
 * The canary (gray) releases that an instance gets. For other files, it gets the stable release. Instances with an
 * equal selection and an equal view get the same content.
 */
record CanarySelection(Map<Coordinate, Long> releases) {
    static final CanarySelection STABLE = new CanarySelection(Map.of());

    CanarySelection {
        releases = Map.copyOf(releases);
    }

    /** @param canaries the files whose release differs between instances */
    static CanarySelection of(Map<Coordinate, Pointer> canaries, InstanceSpec instance) {
        if (canaries.isEmpty()) return STABLE;
        Map<Coordinate, Long> chosen = new HashMap<>();
        canaries.forEach((file, pointer) -> {
            long release = pointer.releaseFor(instance);
            if (release != pointer.stable()) chosen.put(file, release);
        });
        return new CanarySelection(chosen);
    }

    long estimateBytes() {
        return 40L * releases.size();
    }
}
