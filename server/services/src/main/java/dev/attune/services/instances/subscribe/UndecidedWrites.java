package dev.attune.services.instances.subscribe;

import dev.attune.config.release.RolloutLock;
import dev.attune.model.config.Coordinate;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The writes and rollouts in progress whose values the subscribers with one view and selection get, at one revision. */
final class UndecidedWrites {

    private final List<LockedFile> files;
    private final CanarySelection selection;
    // The id of each by the number of its lock, oldest first.
    private final Map<Long, Long> ids = new LinkedHashMap<>();

    /** @param files the locked files that the view reads, in the order of their last change */
    UndecidedWrites(List<LockedFile> files, CanarySelection selection) {
        this.files = files;
        this.selection = selection;
        for (LockedFile file : files)
            for (RolloutLock lock : file.pointer().locks())
                if (file.delivers(lock, selection)) ids.merge(lock.rollout(), file.hashChange(lock), Long::sum);
    }

    Optional<Long> findId(long lock) {
        return Optional.ofNullable(ids.get(lock));
    }

    /** Returns the locks of the writes that are not among these ids, oldest first. */
    List<Long> listMissing(Collection<Long> known) {
        Set<Long> present = Set.copyOf(known);
        return ids.entrySet().stream()
                .filter(each -> !present.contains(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the ids of all writes except those with these locks. */
    List<Long> listIdsWithout(Collection<Long> locks) {
        if (locks.isEmpty()) return List.copyOf(ids.values());
        return ids.entrySet().stream()
                .filter(each -> !locks.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns the releases that the subscribers would get if the writes with these locks were rolled back. */
    CanarySelection selectWithout(Collection<Long> locks) {
        if (locks.isEmpty()) return selection;
        Map<Coordinate, Long> chosen = new HashMap<>(selection.releases());
        files.forEach(each -> chosen.put(each.entry().file(), each.findReleaseWithout(locks, selection)));
        return new CanarySelection(chosen);
    }
}
