package dev.attune.cli.migration;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** What a file's content is. Here the suffix of its name says so, elsewhere a type beside it may. */
enum FileType {
    PROPERTIES("properties"),
    YAML("yaml yml"),
    JSON("json"),
    XML("xml"),
    TOML("toml"),
    /** Without keys. */
    TEXT("txt text html htm"),
    /** Nothing says what it is. */
    UNKNOWN("");

    private static final Pattern PAIR = Pattern.compile("[^\\s=:#!][^\\s=:]*\\s*=.*");
    private static final Pattern YAML_KEY = Pattern.compile("(- )?[^\\s=:#]+:(\\s.*)?|---.*");

    /** Split at spaces, the usual one first. */
    private final String suffixes;

    FileType(String suffixes) {
        this.suffixes = suffixes;
    }

    private boolean has(String suffix) {
        return !suffix.isEmpty() && List.of(suffixes.split(" ", -1)).contains(suffix);
    }

    /** By the suffix of a name. */
    static FileType ofName(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 0 ? UNKNOWN : ofType(name.substring(dot + 1));
    }

    /** By the word for a type. */
    static FileType ofType(String type) {
        for (FileType each : values()) if (each.has(type.toLowerCase(Locale.ROOT))) return each;
        return UNKNOWN;
    }

    /** By the first line that is no comment. */
    static FileType ofContent(String text) {
        for (String line : text.split("\\R", 200)) {
            String first = line.strip();
            if (first.isEmpty() || first.startsWith("#")) continue;
            if (first.startsWith("{") || first.startsWith("[")) return JSON;
            if (first.startsWith("<")) return XML;
            if (YAML_KEY.matcher(first).matches()) return YAML;
            return PAIR.matcher(first).matches() ? PROPERTIES : TEXT;
        }
        return TEXT;
    }
}
