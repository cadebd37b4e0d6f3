package dev.attune.rollout.write;

import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import java.util.Optional;
import java.util.Set;

/**
 * What the releases of one write or rollout change for an instance.
 *
 * @param before the affected files as they would be without these releases
 * @param after the affected files as they are now, and the deleted ones
 * @param voted whether the releases have passed a vote
 * @param merged whether a change of other keys is in progress in the same file, or was merged into these releases
 * @param withPlaceholders the instance's files that may use these values through a placeholder
 */
public record ReleaseEffect(
        ConfigUpdate before, ConfigUpdate after, boolean voted, boolean merged, Set<String> withPlaceholders) {

    public boolean isEmpty() {
        return after.files().isEmpty() && after.removed().isEmpty();
    }

    boolean affects(String file) {
        return after.removed().contains(file)
                || after.files().stream().anyMatch(each -> each.file().equals(file));
    }

    /** Returns whether the releases give a key of one of the {@link #after} files another value. */
    boolean changes(FileContent file, String key) {
        return !findValue(file, key)
                .equals(before.files().stream()
                        .filter(each -> each.file().equals(file.file()))
                        .findFirst()
                        .flatMap(each -> findValue(each, key)));
    }

    static Optional<String> findValue(FileContent file, String key) {
        return Optional.ofNullable(file.keys()).map(keys -> keys.get(key));
    }
}
