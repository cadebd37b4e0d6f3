package dev.attune.e2e.manual;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The output that a page shows below a block of commands. Its lines must appear in this order, but the page may leave
 * lines out, and {@code …} stands for any text. Values that differ between runs, such as times and ids, are not compared.
 *
 * @param firstCommand the index of the block's first command in {@link Page#commands}
 * @param lastCommand the index of its last command
 */
record ExpectedOutput(int firstCommand, int lastCommand, List<String> lines) {
    private static final String TIME = "\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d[\\d:.]*Z?";
    private static final Pattern VARYING = Pattern.compile(TIME
            + "|\\b[0-9a-f]{12,}\\b"
            + "|(?<=127\\.0\\.0\\.1:|revision |\"revision\":)\\d+"
            + "|\\d+(?= bytes| %)"
            + "|\\d+\\.\\d+\\.\\d+-SNAPSHOT\\S*");
    /** A table row with a time also has revisions, which depend on the timing of background writes. */
    private static final Pattern TABLE_ROW = Pattern.compile("  " + TIME);

    /** Returns the first line that the actual output lacks. */
    Optional<String> findMissingLine(String actual) {
        Iterator<String> remaining = actual.lines().map(ExpectedOutput::mask).iterator();
        for (String line : lines) {
            if (line.isBlank() || line.strip().equals("…")) continue;
            Pattern expected = Pattern.compile(
                    Arrays.stream(mask(line).split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
            boolean found = false;
            while (!found && remaining.hasNext())
                found = expected.matcher(remaining.next()).matches();
            if (!found) return Optional.of(line);
        }
        return Optional.empty();
    }

    private static String mask(String line) {
        String masked = VARYING.matcher(line).replaceAll("#");
        if (TABLE_ROW.matcher(line).find()) masked = masked.replaceAll("(?<=  )\\d+(?=  )", "#");
        return masked.strip().replaceAll("\\s+", " ");
    }
}
