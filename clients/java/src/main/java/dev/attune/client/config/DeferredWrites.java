package dev.attune.client.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The undecided writes that a supervisor has received and not loaded yet. Each waits for its own turn, so that a bad one reaches one host
 * and fails no other write. A program gets whole files, so a write cannot be left out of a file that must be loaded with a later change. Not thread-safe.
 */
final class DeferredWrites {
    // The update that brought each open write, the oldest first.
    private final Map<Long, ConfigChange> updates = new LinkedHashMap<>();
    private final Set<Long> loaded = new HashSet<>();
    // The update that had brought the write which ended last; null for none.
    private @Nullable ConfigChange ended;

    /** Records an update. */
    void received(ConfigChange update) {
        Set<Long> open = update.after().openWrites().orElse(Set.of());
        updates.forEach((write, brought) -> {
            if (!open.contains(write)) ended = brought;
        });
        updates.keySet().retainAll(open);
        loaded.retainAll(open);
        if (open.isEmpty()) ended = null;
        // After a start from the offline cache, one update brings decided changes too.
        if (update.before().source() != ConfigSource.CENTRE) return;
        update.after().listWritesSince(update.before()).forEach(write -> updates.putIfAbsent(write, update));
    }

    /** Records that the program was given a snapshot. */
    void markLoaded(ConfigSnapshot snapshot) {
        snapshot.openWrites().ifPresent(loaded::addAll);
    }

    /**
     * Returns the latest snapshot without some of the waiting writes.
     *
     * @param undoing whether the write that ended last was rolled back
     */
    ConfigSnapshot leaveOut(ConfigSnapshot latest, LongPredicate selected, boolean undoing) {
        List<Map.Entry<Long, ConfigChange>> newestFirst = new ArrayList<>(updates.entrySet());
        Collections.reverse(newestFirst);
        ConfigSnapshot state = latest;
        for (Map.Entry<Long, ConfigChange> each : newestFirst)
            if (!loaded.contains(each.getKey()) && selected.test(each.getKey()))
                state = undo(state, each.getKey(), each.getValue(), undoing ? ended : null);
        return state;
    }

    private static ConfigSnapshot undo(
            ConfigSnapshot state, long write, ConfigChange update, @Nullable ConfigChange rolledBack) {
        Map<String, ConfigSnapshot> sources = new HashMap<>();
        for (String file : update.changedFiles()) {
            // A file also counts as changed if only the value of one of its placeholders has.
            if (haveSame(file, update.before(), update.after())) continue;
            if (haveSame(file, state, update.after())) sources.put(file, update.before());
            else if (rolledBack != null && haveSame(file, rolledBack.after(), update.before()))
                sources.put(file, rolledBack.before());
            else return state;
        }
        return state.withoutWrite(write, sources);
    }

    private static boolean haveSame(String file, ConfigSnapshot one, ConfigSnapshot other) {
        return HeldBack.isSame(one.findUnresolved(file), other.findUnresolved(file));
    }
}
