package dev.attune.cli.agent;

import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigSource;
import dev.attune.model.config.KeyStatus;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Turns the result of applying a whole snapshot into statuses. A status names a key, or a file without keys. Not
 * thread-safe.
 */
final class ChangeOutcome {
    // The names that are not in effect. A later success brings their values too.
    private final Set<String> pending = new TreeSet<>();
    private List<KeyStatus> statuses = List.of();

    /** Records a change that the program has taken. */
    void succeeded(ConfigChange change, Function<String, KeyStatus> status) {
        pending.addAll(changedNames(change));
        statuses = settle(status);
    }

    void failed(ConfigChange change, String reason) {
        Set<String> names = findNames(change);
        pending.addAll(names);
        statuses = names.stream().map(ProgramEffect.failed(reason)::toStatus).toList();
    }

    /** Records a change that the program will take later. */
    void postponed(ConfigChange change, Function<String, KeyStatus> status) {
        statuses = postpone(findNames(change), status);
    }

    /** Adds names that are not in effect, and returns the statuses of all such names. */
    List<KeyStatus> postpone(Collection<String> names, Function<String, KeyStatus> status) {
        pending.addAll(names);
        return pending.stream().map(status).toList();
    }

    /** Returns the statuses of the names that were not in effect, and forgets them. */
    List<KeyStatus> settle(Function<String, KeyStatus> status) {
        List<KeyStatus> settled = pending.stream().map(status).toList();
        pending.clear();
        return settled;
    }

    /**
     * Returns the statuses of the latest change. The SDK adds those of keys that another file overrides.
     *
     * @param merged whether the program gets one value for a key, instead of each file by itself
     */
    List<KeyStatus> statuses(ConfigChange change, Predicate<String> merged) {
        Set<String> changed = change.changedKeys();
        return statuses.stream()
                .filter(each -> each.effect() != KeyStatus.Effect.LIVE
                        || changed.contains(each.key())
                        || !merged.test(each.key())
                        || !isInSeveralFiles(change, each.key()))
                .toList();
    }

    private static boolean isInSeveralFiles(ConfigChange change, String key) {
        return change.after().files().values().stream()
                        .filter(file -> file.keys() != null && file.keys().containsKey(key))
                        .count()
                > 1;
    }

    private static Set<String> findNames(ConfigChange change) {
        Set<String> names = new TreeSet<>(changedNames(change));
        return names.isEmpty() ? change.changedFiles() : names;
    }

    private static List<String> changedNames(ConfigChange change) {
        if (change.before().source() == ConfigSource.NONE) return List.of();
        return change.changedFiles().stream()
                .flatMap(file -> change.changedKeys(file).stream())
                .toList();
    }
}
