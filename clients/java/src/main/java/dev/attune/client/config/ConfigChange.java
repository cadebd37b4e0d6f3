package dev.attune.client.config;

import dev.attune.model.Bytes;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.FlagSources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The configuration before and after an update. */
public record ConfigChange(ConfigSnapshot before, ConfigSnapshot after) {
    private static final Pattern PROFILE_CONDITION = Pattern.compile("(?i)on[-_]?(profile|cloud)|profiles");

    /** Returns the keys that were added, removed or changed, in order. */
    public Set<String> changedKeys() {
        return different(before.keys(), after.keys());
    }

    /** Returns the names of the files that were added, removed or changed, in order. */
    public Set<String> changedFiles() {
        Set<String> changed = new TreeSet<>();
        for (String name : different(before.files(), after.files())) {
            FileContent old = before.files().get(name);
            FileContent now = after.files().get(name);
            if (old == null
                    || now == null
                    || old.release() != now.release()
                    || !old.sha256().equals(now.sha256())
                    || !Objects.equals(old.keys(), now.keys())
                    || hasChangedProfiles(old, now)) changed.add(name);
        }
        return changed;
    }

    /** The keys of a file leave out the documents for Spring profiles, so a change of those shows only in the content of an import. */
    private static boolean hasChangedProfiles(FileContent old, FileContent now) {
        return !listImportsWithProfiles(old).equals(listImportsWithProfiles(now));
    }

    private static List<FileLayer> listImportsWithProfiles(FileContent file) {
        return file.layers().stream()
                .skip(1)
                .filter(each -> namesProfiles(each.text()))
                .toList();
    }

    /** Returns whether a file may have, or have had, keys that {@link #changedKeys(String)} omits. */
    boolean hasProfileDocuments(String name) {
        return Stream.of(before, after)
                .map(each -> each.files().get(name))
                .anyMatch(file -> file != null
                        && file.keys() != null
                        && (namesProfiles(file.text())
                                || !listImportsWithProfiles(file).isEmpty()));
    }

    private static boolean namesProfiles(Bytes text) {
        // Without its zero bytes, UTF-16 has the same ASCII words as UTF-8.
        return PROFILE_CONDITION.matcher(text.toUtf8().replace("\0", "")).find();
    }

    /** Returns the value of a key before the update. */
    public Optional<String> oldValue(String key) {
        return Optional.ofNullable(before.keys().get(key));
    }

    /** Returns the value of a key after the update. */
    public Optional<String> newValue(String key) {
        return Optional.ofNullable(after.keys().get(key));
    }

    /**
     * Returns {@code message} with {@code ***} in place of each configuration value that may be a secret. The SDK does
     * this itself for rejection reasons, key statuses and exceptions of {@link ConfigParticipant#apply}.
     */
    public String maskValues(String message) {
        return new ValueMasker(this).mask(message);
    }

    /**
     * Returns the changed keys of one of the {@link #changedFiles}. A key is included even if another file overrides
     * it. For a file without keys, returns the file name. Key statuses use the same names.
     */
    public Set<String> changedKeys(String file) {
        Map<String, String> old = keysOf(before, file);
        Map<String, String> now = keysOf(after, file);
        if (old == null && now == null) return Set.of(file);
        return different(old == null ? Map.of() : old, now == null ? Map.of() : now);
    }

    /**
     * Returns this change, except that some keys {@linkplain ConfigSnapshot#keptKeys keep their earlier values}.
     *
     * @param names keys, and the names of files that are deleted or have no keys. A list is kept as a whole
     */
    public ConfigChange without(Set<String> names) {
        return names.isEmpty() ? this : HeldBack.exclude(this, names);
    }

    private static @Nullable Map<String, String> keysOf(ConfigSnapshot snapshot, String name) {
        FileContent file = snapshot.files().get(name);
        return file == null || FlagSources.isText(file) ? null : file.keys();
    }

    static <V> Set<String> different(Map<String, V> before, Map<String, V> after) {
        Set<String> changed = new TreeSet<>();
        before.forEach((key, value) -> {
            if (!Objects.equals(after.get(key), value)) changed.add(key);
        });
        for (String key : after.keySet()) if (!before.containsKey(key)) changed.add(key);
        return changed;
    }
}
