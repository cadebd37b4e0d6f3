package dev.attune.config.format;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Points out invisible and look-alike characters in a line that failed to parse. */
final class OddCharacters {
    private static final Pattern LINE = Pattern.compile("(\\V*+)\\R?");
    private static final Map<Character, String> NAMES = Map.of(
            '\u00a0', "a no-break space",
            '\u200b', "a zero-width space",
            '\u3000', "a full-width space",
            '\ufeff', "a byte order mark",
            '\uff1a', "a full-width colon",
            '\uff1d', "a full-width equals sign",
            '\u201c', "a curly quote",
            '\u201d', "a curly quote");

    private OddCharacters() {}

    /**
     * Adds the first such character of the failing line to the error. Falls back to the previous line, because YAML
     * detects a missing space one line late.
     */
    static InvalidDocumentException named(InvalidDocumentException failure, String text) {
        if (failure.line() == 0) return failure;
        int before = failure.line() - 1;
        Matcher lines = LINE.matcher(text);
        for (int i = 0; i < before; i++) if (!lines.find() || lines.end(1) == text.length()) return failure;
        String previous = before == 0 ? "" : lines.group(1);
        String line = lines.find() ? lines.group(1) : "";
        if (line.startsWith("```"))
            return failure.and("this line is a Markdown code fence (expected: only the content)");
        return first(line)
                .or(() -> first(previous).map(found -> "line " + before + ", " + found))
                .map(failure::and)
                .orElse(failure);
    }

    private static Optional<String> first(String line) {
        for (int i = 0; i < line.length(); i++) {
            String name = NAMES.get(line.charAt(i));
            if (name != null)
                return Optional.of("column " + (i + 1) + " is " + name + " (expected: the ordinary character)");
        }
        return Optional.empty();
    }
}
