package dev.attune.cli.agent;

import dev.attune.model.Bytes;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The changes that give a directory the wanted files.
 *
 * @param managed the names of all wanted files
 * @param writes the files that are missing or differ
 * @param removals the files that the agent has written and that are no longer wanted
 * @param lockout says which file the program may be unable to read afterwards; null if there is none
 */
record DirectoryPlan(
        Set<String> managed,
        Map<String, Write> writes,
        Set<String> removals,
        @Nullable String lockout) {
    static final DirectoryPlan NO_CHANGE = new DirectoryPlan(Set.of(), Map.of(), Set.of(), null);

    /** The content, mode and owner of one file. */
    record Write(Bytes content, FileOwnership ownership) {}

    /** Returns the names of the files that are written or removed, in order. */
    Set<String> changed() {
        Set<String> changed = new TreeSet<>(writes.keySet());
        changed.addAll(removals);
        return changed;
    }
}
