package dev.attune.config.edit;

import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.Part;
import dev.attune.config.format.TextPosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Lists the keys of a file with their types, comments and positions. */
public final class KeyOutline {
    private static final int COMMENT_LINES_MAX = 20;
    private static final int ENTRY_BYTES = 100;
    private static final Pattern HASH_COMMENT = Pattern.compile("[\\s,]*+[#!]++(.*)");
    private static final Pattern SLASH_COMMENT = Pattern.compile("[\\s,]*+/[/*]++(.*?)(?:\\*/\\s*+)?");
    private static final Pattern XML_COMMENT = Pattern.compile("(?:</[^>]*+>)?\\s*+<!--((?:[^-]++|-(?!-))*+)-->\\s*+");

    /**
     * One key of one document.
     *
     * @param literal the spelling of a value that is not a string, and otherwise the value
     * @param comment the comment lines directly above the key, and the comment after its value
     * @param profile the {@link Part#scope scope} of the document
     * @param start the position of the value, or of the alias that gives it
     * @param end the position after the value
     */
    public record Entry(
            String key,
            String value,
            String literal,
            LiteralType type,
            String comment,
            String profile,
            TextPosition start,
            TextPosition end) {
        public Value toValue() {
            return new Value(profile, key, type, literal);
        }
    }

    private final KeyEditor editor;
    private final Pattern comments;
    private final TextPosition origin;
    private final int[] lineStarts;
    private final NavigableSet<Integer> valueEnds = new TreeSet<>();

    private KeyOutline(Document file, Part part) {
        String text = unifyLineEnds(file.text().substring(part.start(), part.end()));
        String before = unifyLineEnds(file.text().substring(0, part.start()));
        editor = KeyEditor.create(file.format(), text, file.limits());
        comments =
                file.format() == Format.JSON ? SLASH_COMMENT : file.format() == Format.XML ? XML_COMMENT : HASH_COMMENT;
        origin = TextPosition.of(before, before.length());
        lineStarts = IntStream.rangeClosed(0, text.length())
                .filter(at -> at == 0 || text.charAt(at - 1) == '\n')
                .toArray();
        for (SourceNode node : editor.nodes) if (node.children.isEmpty()) valueEnds.add(node.end);
    }

    /** Returns the keys of all documents in order; none for a file without keys. */
    public static List<Entry> of(Document file) {

        List<Entry> entries = new ArrayList<>();
        DerivedMemoryLimit memory = file.limits().limit("Listing the keys", 12);
        for (Part part : file.documents()) {
            KeyOutline outline = new KeyOutline(file, part);
            String scope = part.scope();
            part.keys().forEach((key, value) -> {
                Entry entry = outline.describe(key, value, scope);
                memory.count((long) ENTRY_BYTES + key.length() + entry.literal.length() + entry.comment.length());
                entries.add(entry);
            });
        }
        return entries;
    }

    /** The part of an {@link Entry} that decides whether two values are the same. */
    public record Value(String profile, String key, LiteralType type, String literal) {}

    /** Returns the values of {@link #of} without scanning the text; empty if the parser has not noted the {@link Document#literals}. */
    public static Optional<List<Value>> findValues(Document file) {
        List<@Nullable String> literals = file.literals();
        if (literals == null) return Optional.empty();
        List<Value> values = new ArrayList<>(literals.size());
        DerivedMemoryLimit memory = file.limits().limit("Listing the keys", 12);
        for (Part part : file.documents()) {
            String scope = part.scope();
            part.keys().forEach((key, value) -> {
                String literal = literals.get(values.size());
                memory.count((long) ENTRY_BYTES + key.length() + value.length());
                if (literal == null) values.add(new Value(scope, key, LiteralType.STRING, value));
                else if (literal.equals("[]")) values.add(new Value(scope, key, LiteralType.LIST, literal));
                else values.add(new Value(scope, key, YamlEditor.classifyPlain(literal), literal));
            });
        }
        return Optional.of(values);
    }

    private static String unifyLineEnds(String text) {
        return text.replace("\r\n", "\n").replace('\r', '\n');
    }

    private Entry describe(String key, String value, String scope) {
        SourceNode own = editor.find(key);
        SourceNode shown = own == null ? editor.findHolder(key) : own;
        if (own == null && !shown.alias && !shown.inherited.isEmpty()) shown = shown.inherited.get(0);
        SourceNode source = editor.findOrigin(key);
        LiteralType type = source == null
                ? LiteralType.STRING
                : source.kind == SourceNode.Kind.LIST ? LiteralType.LIST : source.type;
        String literal = type == LiteralType.LIST
                ? "[]"
                : source == null || type == LiteralType.STRING
                        ? value
                        : editor.text.substring(source.start, source.end);
        return new Entry(
                key,
                value,
                literal,
                type,
                own == null ? "" : findComment(own),
                scope,
                locate(shown.start),
                locate(shown.end));
    }

    private String findComment(SourceNode node) {
        Deque<String> lines = new ArrayDeque<>();
        Matcher comment = comments.matcher(editor.text);
        int line = findLine(node.entryStart);
        int previousValue = Objects.requireNonNullElse(valueEnds.floor(node.entryStart), 0);
        while (--line >= 0
                && lineStarts[line] >= previousValue
                && lines.size() < COMMENT_LINES_MAX
                && comment.region(lineStarts[line], findLineEnd(line)).matches())
            lines.push(comment.group(1).strip());
        int lineEnd = findLineEnd(findLine(node.end));
        boolean lastOfLine = valueEnds.subSet(node.end, false, lineEnd, true).isEmpty();
        if (lastOfLine && comment.region(node.end, lineEnd).matches())
            lines.add(comment.group(1).strip());
        return String.join("\n", lines);
    }

    private int findLine(int offset) {
        int found = Arrays.binarySearch(lineStarts, offset);
        return found >= 0 ? found : -found - 2;
    }

    private int findLineEnd(int line) {
        return line + 1 < lineStarts.length ? lineStarts[line + 1] - 1 : editor.text.length();
    }

    private TextPosition locate(int offset) {
        int line = findLine(offset);
        return new TextPosition(origin.line() + line, offset - lineStarts[line] + (line == 0 ? origin.column() : 1));
    }
}
