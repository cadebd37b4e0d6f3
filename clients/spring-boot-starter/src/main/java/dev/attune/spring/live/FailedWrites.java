package dev.attune.spring.live;

import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigSnapshot;
import dev.attune.client.config.KeptKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The writes that an application has undone, but that are still published. Later updates are applied without them, so that each write
 * has its own result. A key belongs to its failed write until it changes again. Immutable.
 *
 * @param unrelated the keys of each failed write that the latest update has not touched
 * @param amended the remaining keys of each failed write that the latest update has changed in part, and may have repaired
 */
record FailedWrites(List<Set<String>> unrelated, List<Set<String>> amended) {
    static final FailedWrites NONE = new FailedWrites(List.of(), List.of());

    /** Returns the failed writes that remain after an update of these keys. */
    FailedWrites afterUpdateOf(Set<String> keys) {
        List<Set<String>> untouched = new ArrayList<>();
        List<Set<String>> touched = new ArrayList<>();
        for (Set<String> write : listAll()) {
            Set<String> rest = new HashSet<>(write);
            boolean changed = rest.removeAll(keys);
            if (!rest.isEmpty()) (changed ? touched : untouched).add(rest);
        }
        return new FailedWrites(untouched, touched);
    }

    /** Returns what remains if the latest update has repaired the writes that it has changed. */
    FailedWrites withoutAmended() {
        return new FailedWrites(unrelated, List.of());
    }

    boolean contains(String key) {
        return listAll().stream().anyMatch(write -> write.contains(KeptKeys.nameOf(key)));
    }

    FailedWrites plus(Set<String> keys) {
        List<Set<String>> all = new ArrayList<>(unrelated);
        // A failed repair stays one write with what it was to repair.
        Set<String> write = new HashSet<>(keys);
        amended.forEach(write::addAll);
        all.add(write);
        return new FailedWrites(all, List.of());
    }

    /** Returns a published snapshot in which the failed keys have the values of the applied one. */
    ConfigSnapshot removeFrom(ConfigSnapshot published, ConfigSnapshot applied) {
        Set<String> keys = new HashSet<>();
        listAll().forEach(keys::addAll);
        return new ConfigChange(applied, published).without(keys).after();
    }

    private List<Set<String>> listAll() {
        return Stream.concat(unrelated.stream(), amended.stream()).toList();
    }
}
