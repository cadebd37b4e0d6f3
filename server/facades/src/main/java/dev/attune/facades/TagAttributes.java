package dev.attune.facades;

import dev.attune.access.Principal;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FreeText;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.write.settings.SettingsService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Stores a protocol's attributes in the tags of a file, as {@code PREFIXname=value}. A value that is too long for one tag continues in
 * {@code PREFIXname+2=}, {@code PREFIXname+3=} and so on.
 */
public record TagAttributes(String prefix) {
    private static final int TAG_LENGTH_MAX = 256;

    /** Returns the attributes by name, as a mutable map. */
    public Map<String, String> read(FileSettings settings) {
        return settings.readAttributes(prefix);
    }

    /** Returns the tags that are not attributes of this protocol. */
    public List<String> listOtherTags(FileSettings settings) {
        return settings.tags().stream().filter(tag -> !isAttribute(tag)).toList();
    }

    private boolean isAttribute(String tag) {
        return tag.startsWith(prefix) && tag.contains("=");
    }

    /** Replaces all tags, and omits empty attributes. Fails with {@code INVALID_ARGUMENT} if the limits of tags are exceeded. */
    public FileSettings write(FileSettings settings, Map<String, String> attributes, List<String> otherTags) {
        List<String> tags = new ArrayList<>(otherTags);
        otherTags.forEach(tag -> FreeText.requireNoSecret("tags", tag));
        attributes.forEach((name, value) -> {
            FreeText.requireNoSecret(name, value);
            int start = 0;
            for (int part = 1; start < value.length(); part++) {
                String head = prefix + name + (part == 1 ? "" : "+" + part) + "=";
                int end = Math.min(value.length(), start + Math.max(2, TAG_LENGTH_MAX - head.length()));
                if (end < value.length() && Character.isLowSurrogate(value.charAt(end))) end--;
                tags.add(head + value.substring(start, end));
                start = end;
            }
        });
        try {
            return settings.withTags(tags);
        } catch (IllegalArgumentException e) {
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "The metadata does not fit into the tags of the file. " + e.getMessage(),
                    e);
        }
    }

    /** Writes the settings of a file if {@code change} modifies their tags.  */
    public static long update(
            SettingsService settings, Principal caller, Coordinate file, UnaryOperator<FileSettings> change) {
        Map<String, FileSettings> all = settings.filesStartingWith(caller, file, ReadLevel.LINEARIZABLE);
        FileSettings stored = all.getOrDefault(file.file(), FileSettings.NONE);
        if (Set.copyOf(change.apply(stored).tags()).equals(Set.copyOf(stored.tags()))) return 0;
        return settings.update(caller, file, change).revision();
    }
}
