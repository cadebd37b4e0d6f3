package dev.attune.workflows.bulk;

import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileRequests;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The start of a page of search results.
 *
 * @param skipped the number of this file's hits that earlier pages had
 */
public record SearchCursor(Coordinate file, int skipped) {
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,9})/([^/]+)/([^/]+)/([^/]+)/(.+)");

    /** Reads the result of {@link #toString}. Fails with {@code INVALID_ARGUMENT}. */
    public static SearchCursor parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches())
            throw FileRequests.invalid("after: not understood (expected: the value from the previous page)");
        return new SearchCursor(
                FileRequests.checked(
                        () -> new Coordinate(parts.group(2), parts.group(3), parts.group(4), parts.group(5))),
                Integer.parseInt(parts.group(1)));
    }

    @Override
    public String toString() {
        return skipped + "/" + file;
    }
}
