package dev.attune.services.subscribe;

import dev.attune.model.config.Coordinate;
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

    long estimateBytes() {
        return 40L * releases.size();
    }
}
