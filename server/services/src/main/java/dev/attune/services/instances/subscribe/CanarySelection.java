package dev.attune.services.instances.subscribe;

import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.util.HashMap;
import java.util.Map;

/**
 * The canary (gray) releases that an instance gets. For other files, it gets the stable release. Instances with an
 * equal selection and an equal view get the same content.
 *
 * @param unedited the releases that it would get without the open edits of canary rules, where they differ
 */
record CanarySelection(Map<Coordinate, Long> releases, Map<Coordinate, Long> unedited) {
    static final CanarySelection STABLE = new CanarySelection(Map.of());

    CanarySelection {
        releases = Map.copyOf(releases);
        unedited = Map.copyOf(unedited);
    }

    CanarySelection(Map<Coordinate, Long> releases) {
        this(releases, Map.of());
    }

    /** @param canaries the files whose release differs between instances */
    static CanarySelection of(Map<Coordinate, Pointer> canaries, InstanceSpec instance) {
        if (canaries.isEmpty()) return STABLE;
        Map<Coordinate, Long> chosen = new HashMap<>();
        Map<Coordinate, Long> unedited = new HashMap<>();
        canaries.forEach((file, pointer) -> {
            long release = pointer.releaseFor(instance);
            if (release != pointer.stable()) chosen.put(file, release);
            RolloutLock lock = pointer.hold();
            long earlier = lock == null || lock.rules() == null ? release : pointer.findRelease(instance, lock, false);
            if (earlier != release) unedited.put(file, earlier);
        });
        return new CanarySelection(chosen, unedited);
    }

    long estimateBytes() {
        return 40L * (releases.size() + unedited.size());
    }
}
