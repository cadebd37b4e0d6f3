package dev.attune.config.edit;

import dev.attune.config.format.Dotenv;
import dev.attune.config.format.Format;
import dev.attune.config.format.TextPosition;
import java.util.List;
import java.util.regex.Pattern;

/** Finds YAML and {@code .env} content that is valid but probably not what its author meant. */
public final class TypoFinder {
    private static final int WARNINGS_MAX = 10;
    /** A key without a value, and below it a line such as {@code port:8080}. */
    private static final Pattern MISSING_SPACE =
            Pattern.compile("(?m)^ *+[\\w.-]++: *+\\R++ ++([A-Za-z_][\\w.-]*+):(?!//)\\S++(?<!:)");

    private TypoFinder() {}

    /** Returns a warning for each such line. No warning quotes a value. */
    public static List<String> findWarnings(String file, Format format, String text) {
        if (format == Format.TEXT && Dotenv.isDotenv(file))
            return Dotenv.findExpansion(text).stream()
                    .mapToObj(
                            line -> "line " + line
                                    + " reaches the program unexpanded, like every line of a stored .env file."
                                    + " To keep its variables and defaults, replace the file: attune file import ENV/APP/app.yaml .env")
                    .toList();
        if (format != Format.YAML) return List.of();
        return MISSING_SPACE
                .matcher(text)
                .results()
                .limit(WARNINGS_MAX)
                .map(found -> "line " + TextPosition.of(text, found.start(1)).line()
                        + " is read as one value. If it is a key, put a space after the colon.")
                .toList();
    }
}
