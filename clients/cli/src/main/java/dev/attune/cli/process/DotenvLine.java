package dev.attune.cli.process;

/**
 * Formats one variable of a {@code .env} file. Values are single-quoted, so that no parser expands a dollar sign. Only
 * a value that contains a single quote is double-quoted.
 */
public final class DotenvLine {
    private DotenvLine() {}

    /** Returns the line, with a final newline. A multi-line value spans several lines. */
    public static String of(String name, String value) {
        if (value.indexOf('\'') < 0) return name + "='" + value + "'\n";
        String escaped = value.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("$", "\\$")
                .replace("`", "\\`")
                .replace("\n", "\\n")
                .replace("\r", "\\r");
        return name + "=\"" + escaped + "\"\n";
    }

    /** Returns whether all {@code .env} parsers read the same value from the output of {@link #of}. */
    public static boolean isPortable(String value) {
        if (value.indexOf('\'') < 0) return !value.endsWith("\\") && !value.contains("\\\\");
        return value.chars().noneMatch(each -> "\\\"$`\n\r".indexOf(each) >= 0);
    }
}
