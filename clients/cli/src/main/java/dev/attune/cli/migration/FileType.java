package dev.attune.cli.migration;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The type of a file's content. Attune derives it from the file extension; other servers may store it separately. */
enum FileType {
    PROPERTIES("properties"),
    YAML("yaml yml"),
    JSON("json"),
    XML("xml"),
    TOML("toml"),
    /** Text without keys. */
    TEXT("txt text html htm"),
    /** The type could not be determined. */
    UNKNOWN("");

    private static final Pattern PAIR = Pattern.compile("[^\\s=:#!][^\\s=:]*\\s*=.*");
    private static final Pattern YAML_KEY = Pattern.compile("(- )?[^\\s=:#]+:(\\s.*)?|---.*");

    /** The file extensions, separated by spaces, with the usual one first. */
    private final String suffixes;

    FileType(String suffixes) {
        this.suffixes = suffixes;
    }

    private boolean has(String suffix) {
        return !suffix.isEmpty() && List.of(suffixes.split(" ", -1)).contains(suffix);
    }

    /** Returns the type for the extension of a file name. */
    static FileType ofName(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 0 ? UNKNOWN : ofType(name.substring(dot + 1));
    }

    /** Returns the type with this name. */
    static FileType ofType(String type) {
        for (FileType each : values()) if (each.has(type.toLowerCase(Locale.ROOT))) return each;
        return UNKNOWN;
    }

    /** Guesses the type from the first line that is not empty or a comment. */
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
