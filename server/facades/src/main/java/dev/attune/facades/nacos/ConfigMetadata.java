package dev.attune.facades.nacos;

import dev.attune.config.settings.FileSettings;
import dev.attune.facades.TagAttributes;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The attributes that Nacos stores beside a content. Attune stores them as tags of the file, such as {@code nacos.type=json}.
 *
 * @param attributes by Nacos' name
 * @param tags Nacos' own tags
 */
record ConfigMetadata(Map<String, String> attributes, List<String> tags) {
    static final ConfigMetadata NONE = new ConfigMetadata(Map.of(), List.of());
    static final String TEXT = "text";
    static final String DESCRIPTION = "desc";
    static final String TYPE = "type";

    private static final TagAttributes TAGS = new TagAttributes("nacos.");

    private static final Set<String> TYPES = Set.of("properties", "json", "xml", "html", "toml", "yaml", TEXT);

    /** Reads the fields of a publication. Empty fields keep their stored values. */
    static ConfigMetadata parse(UnaryOperator<String> fields) {
        Map<String, String> attributes = new TreeMap<>();
        for (String name : List.of("appName", "use", "effect", TYPE))
            if (!fields.apply(name).isBlank()) attributes.put(name, fields.apply(name));
        // Clients send the type text when the application names none, and Nacos treats an unknown type as text.
        attributes.computeIfPresent(TYPE, (name, type) -> TYPES.contains(type) && !type.equals(TEXT) ? type : null);
        return new ConfigMetadata(attributes, split(fields.apply("config_tags") + "," + fields.apply("configTags")));
    }

    static ConfigMetadata of(FileSettings settings) {
        return new ConfigMetadata(TAGS.read(settings), TAGS.listOtherTags(settings));
    }

    /** Splits a comma-separated list. */
    static List<String> split(String list) {
        return Parameters.split("tags or types", list, ",").stream()
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the type that the suffix of a file name implies. */
    static String typeOfName(String file) {
        String suffix = file.substring(file.lastIndexOf('.') + 1)
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^yml$", "yaml");
        return TYPES.contains(suffix) ? suffix : TEXT;
    }

    String get(String attribute) {
        return attributes.getOrDefault(attribute, "");
    }

    String type(String file) {
        String implied = typeOfName(file);
        return implied.equals(TEXT) ? attributes.getOrDefault(TYPE, TEXT) : implied;
    }

    /** Returns the dataId of a file. It differs from the file's name if an import added a suffix. */
    String dataId(String file) {
        String original = get("dataId");
        return !original.isEmpty() && file.startsWith(original + ".") ? original : file;
    }

    /** Drops a type that the file's suffix implies. Fails with {@code INVALID_ARGUMENT} if the two contradict each other. */
    ConfigMetadata forFile(String file) {
        String implied = typeOfName(file);
        if (implied.equals(TEXT) || !attributes.containsKey(TYPE)) return this;
        if (!implied.equals(get(TYPE)))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "type: " + get(TYPE) + " (expected: " + implied + ", because the suffix of " + file
                            + " sets its format)");
        Map<String, String> remaining = new TreeMap<>(attributes);
        remaining.remove(TYPE);
        return new ConfigMetadata(remaining, tags);
    }

    /** Adds the description of a publication. An empty one keeps the stored value. */
    ConfigMetadata withDescription(String description) {
        if (description.isBlank()) return this;
        Map<String, String> all = new TreeMap<>(attributes);
        all.put(DESCRIPTION, description);
        return new ConfigMetadata(all, tags);
    }

    /** Returns the settings with these attributes. Fails with {@code INVALID_ARGUMENT} if they exceed the limits of tags. */
    FileSettings applyTo(FileSettings settings) {
        ConfigMetadata stored = of(settings);
        Map<String, String> merged = new TreeMap<>(stored.attributes);
        merged.putAll(attributes);
        return TAGS.write(settings, merged, tags.isEmpty() ? stored.tags : tags);
    }
}
