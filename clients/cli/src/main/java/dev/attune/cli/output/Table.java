package dev.attune.cli.output;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** A text table with headings. Columns are as wide as their content, and the last one is not padded. */
public final class Table {
    private static final String GAP = "  ";
    private static final int COLUMN_MIN = 8;

    private final List<List<String>> rows = new ArrayList<>();

    private Table(List<String> headings) {
        rows.add(headings);
    }

    /** Creates an empty table with these headings. */
    public static Table of(String... headings) {
        return new Table(List.of(headings));
    }

    /** Formats a map for one cell, as in {@code a=1,b=2}. */
    public static String pairs(Map<String, String> values) {
        var cell = new StringJoiner(",");
        values.forEach((key, value) -> cell.add(key + "=" + value));
        return cell.toString();
    }

    /** Adds a row. */
    public Table row(Object... cells) {
        var row = new ArrayList<String>(cells.length);
        for (Object cell : cells) row.add(SafeText.line(String.valueOf(cell)));
        int columns = rows.get(0).size();
        if (cells.length != columns) {
            throw new IllegalArgumentException("cells: " + cells.length + " (expected: " + columns + ")");
        }
        rows.add(Collections.unmodifiableList(row));
        return this;
    }

    /** Removes a column if each of its cells has this value. Add all rows first. */
    public Table omitIfAll(String heading, String value) {
        int column = rows.getFirst().indexOf(heading);
        if (rows.stream().skip(1).allMatch(row -> row.get(column).equals(value)))
            rows.replaceAll(row -> {
                List<String> rest = new ArrayList<>(row);
                rest.remove(column);
                return rest;
            });
        return this;
    }

    /** Returns whether the table has only its headings. */
    public boolean isEmpty() {
        return rows.size() == 1;
    }

    /** Formats the table. Each line ends with a newline. */
    public String text() {
        return text(Integer.MAX_VALUE);
    }

    /** Formats the table, and wraps long cells so that lines have at most {@code lineMax} characters where possible. */
    public String text(int lineMax) {
        int[] widths = widths(lineMax);
        var text = new StringBuilder();
        for (List<String> row : rows) {
            String[] rest = row.toArray(String[]::new);
            do {
                var line = new StringBuilder();
                for (int i = 0; i < rest.length; i++) {
                    int end = end(rest[i], widths[i]);
                    String part = rest[i].substring(0, end);
                    rest[i] = rest[i].substring(end).stripLeading();
                    line.append(part);
                    if (i + 1 < rest.length)
                        line.append(" ".repeat(widths[i] - width(part))).append(GAP);
                }
                text.append(
                                lineMax == Integer.MAX_VALUE
                                        ? line
                                        : line.toString().stripTrailing())
                        .append('\n');
            } while (!String.join("", rest).isEmpty());
        }
        return text.toString();
    }

    /** Returns the column widths that fit the widest cells. If the line is too long, the widest columns shrink. */
    private int[] widths(int lineMax) {
        int columns = rows.get(0).size();
        var widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) widths[i] = Math.max(widths[i], width(row.get(i)));
        }
        while (Arrays.stream(widths).sum() + GAP.length() * (columns - 1) > lineMax) {
            int widest = 0;
            for (int i = 1; i < columns; i++) if (widths[i] > widths[widest]) widest = i;
            if (widths[widest] <= COLUMN_MIN) break;
            widths[widest]--;
        }
        return widths;
    }

    /**
     * Returns where to wrap a cell: after the last space, slash, comma or dot that fits, or else at the column width.
     */
    private static int end(String cell, int width) {
        if (width(cell) <= width) return cell.length();
        int full = cell.offsetByCodePoints(0, width);
        for (int i = full; i > full / 2; i--) if (" /,.".indexOf(cell.charAt(i - 1)) >= 0) return i;
        return full;
    }

    private static int width(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}
