package dev.attune.cli.agent;

import dev.attune.model.text.SpellChecker;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Collection;
import java.util.List;
import java.util.regex.PatternSyntaxException;

/** A glob for file names. As in {@code .gitignore}, a pattern without a slash matches in every folder. */
public final class FilePattern {
    private final PathMatcher matcher;
    private final boolean hasFolder;

    /** @param option names the pattern in an error message */
    FilePattern(String option, String glob) {
        try {
            matcher = FileSystems.getDefault().getPathMatcher("glob:" + glob);
        } catch (PatternSyntaxException e) {
            throw invalid(option, glob);
        }
        if (glob.isEmpty() || glob.startsWith("/") || glob.startsWith("./")) throw invalid(option, glob);
        hasFolder = glob.contains("/");
    }

    private static IllegalArgumentException invalid(String option, String glob) {
        return new IllegalArgumentException(
                option + ": " + glob + " (expected: a pattern relative to --dir, as in '*.key' or 'conf.d/*')");
    }

    /** Returns a warning for each pattern of an option that matches none of these files. */
    public static List<String> describeUnmatched(String option, Collection<String> globs, Collection<String> files) {
        return globs.stream()
                .filter(glob -> files.stream().noneMatch(new FilePattern(option, glob)::matches))
                .map(glob -> "warning: " + option + " " + glob + " matches no file."
                        + SpellChecker.findNearest(glob, files)
                                .map(meant -> " Did you mean " + meant + "?")
                                .orElse(""))
                .toList();
    }

    boolean matches(String name) {
        Path path = Path.of(name);
        return matcher.matches(hasFolder ? path : path.getFileName());
    }
}
