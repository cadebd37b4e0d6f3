package dev.attune.config.edit;

import dev.attune.config.format.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Writes a random file in varying styles, and records where each value is. It uses no parser. */
final class RandomFile {
    /** A value whose text is {@code [start, end)}: a number, or a word that may have quotes around it. */
    record Value(String key, int start, int end, boolean number) {}

    final StringBuilder text = new StringBuilder();
    final List<Value> values = new ArrayList<>();
    final List<String> maps = new ArrayList<>();
    final List<String> lists = new ArrayList<>();
    final List<String> commentLines = new ArrayList<>();
    private final Random random;
    private final Format format;
    private final String lineEnd;

    RandomFile(Random random, Format format) {
        this.random = random;
        this.format = format;
        lineEnd = random.nextBoolean() ? "\n" : "\r\n";
        switch (format) {
            case YAML -> writeBlock("", 0, false);
            case JSON -> writeInline("", 0, false);
            case XML -> writeElement("root", "", 0);
            default -> writeTables();
        }
        if (random.nextBoolean()) text.append(lineEnd);
    }

    private void startLine(int depth) {
        if (!text.isEmpty()) text.append(lineEnd.repeat(1 + random.nextInt(2)));
        if (random.nextInt(4) == 0) {
            String note = "k0: [\"😀 " + commentLines.size() + ",}";
            String comment =
                    format == Format.XML ? "<!-- <k0> " + note + " -->" : (format == Format.JSON ? "// " : "# ") + note;
            commentLines.add(comment);
            text.append(comment).append(lineEnd);
        }
        text.append("  ".repeat(depth));
    }

    private void writeScalar(String key) {
        boolean number = random.nextBoolean();
        List<String> quotes = switch (format) {
            case YAML -> List.of("", "'", "\"");
            case TOML -> List.of("'", "\"");
            case JSON -> List.of("\"");
            default -> List.of("");
        };
        String quote = number ? "" : quotes.get(random.nextInt(quotes.size()));
        if (format == Format.YAML && random.nextInt(8) == 0)
            text.append("&a").append(values.size()).append(' ');
        int start = text.append(quote).length();
        values.add(new Value(
                key,
                start,
                text.append(number ? "" : "w").append(random.nextInt(100)).length(),
                number));
        text.append(quote);
    }

    private void writeValue(String key, int depth) {
        if (depth < 3 && format != Format.PROPERTIES && random.nextInt(3) == 0)
            writeInline(key, depth, random.nextBoolean());
        else writeScalar(key);
    }

    private void writeInline(String key, int depth, boolean list) {
        (list ? lists : maps).add(key);
        boolean lines = random.nextBoolean() && (list || format != Format.TOML);
        text.append(list ? '[' : '{');
        for (int i = 0, count = 1 + random.nextInt(3); i < count; i++) {
            if (i > 0) text.append(", ");
            if (lines) startLine(depth + 1);
            if (!list) text.append("\"k").append(i).append(format == Format.TOML ? "\" = " : "\": ");
            writeValue(name(key, i, list), depth + 1);
        }
        if (lines) startLine(depth + 1);
        text.append(list ? ']' : '}');
    }

    private void writeBlock(String key, int depth, boolean list) {
        (list ? lists : maps).add(key);
        for (int i = 0, count = 1 + random.nextInt(3); i < count; i++) {
            if (i == 0 && key.endsWith("]") && random.nextBoolean()) text.append(' ');
            else startLine(depth);
            text.append(list ? "-" : "k" + i + ":");
            if (depth < 3 && random.nextBoolean()) {
                writeBlock(name(key, i, list), depth + 1, random.nextBoolean());
            } else {
                text.append(' ');
                writeValue(name(key, i, list), depth + 1);
                if (random.nextInt(4) == 0) text.append(" # after");
            }
        }
    }

    private void writeTables() {
        for (String table : format == Format.TOML ? List.of("", "t.u", "s[0]", "s[0].v", "s[1]") : List.of("")) {
            maps.add(table);
            startLine(0);
            if (!table.isEmpty()) text.append(table.endsWith("]") ? "[[s]]" : "[" + table.replace("[0]", "") + "]");
            for (int i = 0, count = 1 + random.nextInt(3); i < count; i++) {
                startLine(random.nextInt(2));
                text.append('k').append(i).append(random.nextBoolean() ? "=" : " = ");
                writeValue(name(table, i, false), 1);
            }
        }
    }

    private void writeElement(String name, String key, int depth) {
        if (random.nextBoolean()) startLine(depth);
        boolean leaf = depth > 2 || (depth > 0 && random.nextBoolean());
        text.append('<').append(name);
        if (!leaf && random.nextBoolean()) {
            text.append(" a='");
            writeScalar(key + "@a");
            text.append('\'');
        }
        text.append('>');
        if (leaf) writeScalar(key);
        else maps.add(key);
        for (int i = 0, count = leaf ? 0 : 1 + random.nextInt(3); i < count; i++)
            writeElement("k" + i, name(key, i, false), depth + 1);
        text.append("</").append(name).append('>');
    }

    private static String name(String parent, int index, boolean list) {
        return list ? parent + "[" + index + "]" : (parent.isEmpty() ? "k" : parent + ".k") + index;
    }
}
