package dev.attune.config.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.format.Format;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a file, which apply to all its overlays.
 *
 * @param shared whether other applications may import it and refer to its keys
 * @param owner the person or team responsible for it; empty for none
 * @param tags free-form labels for searching
 * @param schema the name of the file in the same application and overlay that holds its JSON Schema; empty for none
 * @param format the {@link Format#word format} of the next releases; empty to select it by the suffix
 * @param environmentKeys patterns of the keys that a promotion between environments leaves alone
 */
public record FileSettings(
        boolean shared,
        String owner,
        List<String> tags,
        String schema,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String format,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> environmentKeys) {
    /** The default settings. */
    public static final FileSettings NONE = new FileSettings(false, "", List.of(), "");

    private static final String FOLDER = "settings/file/";
    private static final int TAGS_MAX = 64;
    private static final int ENVIRONMENT_KEYS_MAX = 256;
    private static final int TEXT_MAX = 256;

    public FileSettings(boolean shared, @Nullable String owner, @Nullable List<String> tags, @Nullable String schema) {
        this(shared, owner, tags, schema, "", List.of());
    }

    public FileSettings(
            boolean shared,
            @Nullable String owner,
            @Nullable List<String> tags,
            @Nullable String schema,
            @Nullable String format,
            @Nullable List<String> environmentKeys) {
        this.shared = shared;
        this.owner = owner == null ? "" : owner;
        this.tags = tags == null ? List.of() : PackedStrings.copyOf(tags);
        this.schema = schema == null ? "" : schema;
        if (this.owner.length() > TEXT_MAX
                || this.tags.stream().anyMatch(tag -> tag.isEmpty() || tag.length() > TEXT_MAX))
            throw new IllegalArgumentException("owner, tags: too long (expected: <= " + TEXT_MAX + " characters)");
        if (this.tags.size() > TAGS_MAX)
            throw new IllegalArgumentException("tags: " + this.tags.size() + " (expected: <= " + TAGS_MAX + ")");
        if (!this.schema.isEmpty()) Names.requireFile("schema", this.schema);
        this.format =
                format == null || format.isEmpty() ? "" : Format.parse(format).word();
        if (!this.schema.isEmpty()
                && !this.format.isEmpty()
                && !Format.parse(this.format).hasKeys())
            throw new IllegalArgumentException("format: " + this.format
                    + " has no keys for the schema to check (expected: no schema, or another format)");
        if (environmentKeys != null
                && (environmentKeys.size() > ENVIRONMENT_KEYS_MAX
                        || environmentKeys.stream()
                                .anyMatch(key -> key == null || key.isEmpty() || key.length() > TEXT_MAX)))
            throw new IllegalArgumentException("environmentKeys: too many, empty or too long (expected: <= "
                    + ENVIRONMENT_KEYS_MAX + " of 1.." + TEXT_MAX + " characters)");
        this.environmentKeys = environmentKeys == null ? List.of() : PackedStrings.copyOf(environmentKeys);
    }

    /** Returns the format of the next release of a file with these settings. */
    public Format formatOf(String file) {
        return format.isEmpty() ? Format.of(file) : Format.parse(format);
    }

    /**
     * Returns the tags of the form {@code PREFIXname=value} by name, as a mutable map. A long value continues in {@code PREFIXname+2=} and
     * so on. An attribute that changes what clients get must also be listed in {@code SettingsEdit}.
     */
    public Map<String, String> readAttributes(String prefix) {
        Map<String, String> attributes = new TreeMap<>();
        if (tags.isEmpty()) return attributes;
        for (String tag : tags) {
            int equals = tag.indexOf('=');
            if (tag.startsWith(prefix) && equals >= 0)
                attributes.put(tag.substring(prefix.length(), equals), tag.substring(equals + 1));
        }
        for (String name : List.copyOf(attributes.keySet()))
            for (int part = 2; attributes.containsKey(name + "+" + part); part++)
                attributes.put(name, attributes.get(name) + attributes.remove(name + "+" + part));
        return attributes;
    }

    /** Returns the additional name under which Nacos clients get the file; empty for none. */
    public String alias() {
        return readAttributes("nacos.").getOrDefault("dataId", "");
    }

    /** Returns the type that Nacos clients get with the content; empty if the name of the file decides. */
    public String servedType() {
        return readAttributes("nacos.").getOrDefault("type", "");
    }

    public FileSettings withFormat(String word) {
        return new FileSettings(shared, owner, tags, schema, word, environmentKeys);
    }

    public FileSettings withTags(List<String> replaced) {
        return new FileSettings(shared, owner, replaced, schema, format, environmentKeys);
    }

    /** Returns the store key of a file's settings. */
    public static Bytes key(String environment, String application, String file) {
        return toKey(environment, application, Names.toSegment(Names.requireFile("file", file)));
    }

    /** Returns the key range of an application's file settings. */
    public static KeyRange all(String environment, String application) {
        return KeyRange.prefix(toKey(environment, application, ""));
    }

    /** Returns the key range of an environment's file settings. */
    public static KeyRange all(String environment) {
        return KeyRange.prefix(SystemKeys.of(FOLDER + Names.require("environment", environment) + "/"));
    }

    /** Returns the range of all file settings. */
    public static KeyRange all() {
        return KeyRange.prefix(SystemKeys.of(FOLDER));
    }

    /**
     * Returns the file in a store key of file settings. Settings apply to all overlays, so the default overlay is used.
     */
    public static Coordinate file(Bytes key) {
        String[] names = key.toUtf8().substring(1 + FOLDER.length()).split("/", -1);
        return new Coordinate(names[0], names[1], Coordinate.DEFAULT_CLUSTER, Names.fromSegment(names[2]));
    }

    private static Bytes toKey(String environment, String application, String segment) {
        return SystemKeys.join(
                FOLDER,
                Names.require("environment", environment),
                "/",
                Names.require("application", application),
                "/",
                segment);
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static FileSettings decode(Bytes stored) {
        return Records.read(stored, FileSettings.class);
    }
}
