package dev.attune.config.format;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Names;
import java.util.Locale;

/** The format of a file. The suffix of its name selects it, unless the file's settings declare another. */
public enum Format {
    PROPERTIES,
    YAML,
    JSON,
    TOML,
    XML,
    /** Any other suffix: kept as text, so it has no keys and its syntax is not checked. */
    TEXT,
    /** Any bytes. They are not decoded, so they cannot hold secrets. Never selected by a suffix. */
    BINARY;

    /** Returns the format that a word such as {@code yaml} names, in any letter case. */
    public static Format parse(String word) {
        for (Format each : values()) if (each.name().equalsIgnoreCase(word)) return each;
        throw new IllegalArgumentException(
                "format: unknown (expected: properties, yaml, json, toml, xml, text or binary)");
    }

    /** Returns the name in settings and in the API. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the server itself interprets a file of this name: flags, schemas and policies. */
    public static boolean isFixed(String file) {
        return file.equals("flags.json") || file.endsWith(".schema.json") || file.endsWith(".policy");
    }

    /** Returns whether a file may have this format. Clients such as Spring choose their parser by the suffix. */
    public boolean isAllowedFor(String file) {
        if (this == of(file)) return true;
        return !isFixed(file) && !(hasKeys() && hasSuffix(file) && of(file).hasKeys());
    }

    /** Returns this format, or fails with {@code INVALID_ARGUMENT} if the file may not have it. */
    public Format requireAllowedFor(String file) {
        if (isAllowedFor(file)) return this;
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT,
                "format: " + word() + " contradicts the name " + file + " (expected: " + of(file).word()
                        + (isFixed(file) ? ")" : ", text or binary)"));
    }

    private static boolean hasSuffix(String file) {
        return file.lastIndexOf('.') > file.lastIndexOf('/');
    }

    /** Returns the format that the suffix selects, in any letter case. No suffix means properties, or text in a folder. */
    public static Format of(String file) {
        if (!hasSuffix(file)) return Names.hasFolder(file) ? TEXT : PROPERTIES;
        // A write asks a dozen times, so the usual suffixes allocate nothing.
        if (file.endsWith(".properties")) return PROPERTIES;
        if (file.endsWith(".yaml")) return YAML;
        int dot = file.lastIndexOf('.');
        switch (file.substring(dot + 1).toLowerCase(Locale.ROOT)) {
            case "properties":
                return PROPERTIES;
            case "yaml":
            case "yml":
                return YAML;
            case "json":
                return JSON;
            case "toml":
                return TOML;
            case "xml":
                return XML;
            default:
                return TEXT;
        }
    }

    /** Whether {@link Documents} reads keys out of such files. */
    public boolean hasKeys() {
        return this != TEXT && this != BINARY;
    }
}
