package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.Part;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.KeyPath;
import dev.attune.model.text.TextFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Sets or removes one key of a file and leaves every other byte alone: order, comments, spelling, encoding and line
 * ends stay.
 *
 * <p>Idea: an editor for each format finds the place in the document that gives the key its value and rewrites it;
 * then the new text is read again and its keys are compared with what was asked for. An edit that would change anything
 * else is refused, never made.
 */
public final class KeyEdits {
    private KeyEdits() {}

    /**
     * The text with {@code key} set to {@code value}; a new key is added behind its siblings, in the last document that
     * is for all profiles.
     *
     * @throws AttuneException {@code FAILED_PRECONDITION} when this key cannot be changed alone (an alias, a list
     *     element that is not there); {@code INVALID_ARGUMENT} when the text is not valid or has no keys
     */
    public static Bytes set(String file, Bytes text, String key, String value) {
        return set(Document.stored(file, text), key, value);
    }

    /** Sets a key of a parsed file. */
    public static Bytes set(Document document, String key, String value) {
        read(document);
        return set(document, holder(document.documents(), key), key, value).bytes();
    }

    /**
     * The text without {@code key}.
     *
     * @throws AttuneException {@code NOT_FOUND} when there is no such key, and as {@link #set} does
     */
    public static Bytes remove(String file, Bytes text, String key) {
        return remove(Document.stored(file, text), key);
    }

    /** Removes a key of a parsed file. */
    public static Bytes remove(Document given, String key) {
        Document document = read(given);
        String file = given.file();
        boolean found = false;
        while (true) {
            List<Part> parts = document.documents();
            int index = holder(parts, key);
            String name = name(document, parts.get(index), key);
            boolean counts = parts.get(index).isForAll() || parts.stream().noneMatch(Part::isForAll);
            if (name == null || !counts) break;
            Map<String, String> wanted = new LinkedHashMap<>(parts.get(index).keys());
            wanted.remove(name);
            document = edited(document, index, wanted, name, (editor, old) -> editor.remove(old, name));
            found = true;
        }
        if (!found) throw new AttuneException(ErrorCode.NOT_FOUND, file + " has no such key.");
        return document.bytes();
    }

    /**
     * Returns the content with each value replaced by what {@code change} returns for its key and value, in every
     * document of the file. Aliases change with their anchor. Plain text stays.
     *
     * @throws AttuneException {@code FAILED_PRECONDITION} when a value cannot be replaced
     */
    public static Bytes mapped(Document given, BinaryOperator<String> change) {
        Document document = given;
        List<Part> original = document.documents();
        for (int i = 0; i < original.size(); i++)
            for (Map.Entry<String, String> each : original.get(i).keys().entrySet()) {
                String old = each.getValue();
                if (!old.equals(document.documents().get(i).keys().get(each.getKey()))) continue;
                String value = change.apply(each.getKey(), old);
                if (!value.equals(old)) document = replace(document, i, each.getKey(), old, value);
            }
        return document.bytes();
    }

    private static Document replace(Document document, int index, String key, String old, String value) {
        try {
            return set(document, index, key, value);
        } catch (NotEditableException e) {
            return replaceLiteral(document, old, value).orElseThrow(() -> e);
        }
    }

    /** Replaces every literal that spells {@code old}, which also reaches values that the editors cannot address. */
    private static Optional<Document> replaceLiteral(Document document, String old, String value) {
        List<Map<String, String>> expected = new ArrayList<>();
        for (Part part : document.documents()) {
            Map<String, String> keys = new LinkedHashMap<>(part.keys());
            keys.replaceAll((key, each) -> each.equals(old) ? value : each);
            expected.add(keys);
        }
        TextFile read = Documents.read(document.bytes());
        String singleQuoted = "'" + old.replace("'", "''") + "'";
        for (String literal : List.of(Splice.quoted(old), "'''" + old + "'''", singleQuoted, old)) {
            if (!read.text().contains(literal)) continue;
            try {
                Bytes bytes = read.encoded(read.text().replace(literal, Splice.quoted(value)));
                Document changed = document.withContent(bytes);
                if (keys(changed.documents()).equals(expected)) return Optional.of(changed);
            } catch (InvalidDocumentException e) {
                // The match was not a whole literal. Another spelling may be.
            }
        }
        return Optional.empty();
    }

    /** Returns the value that {@link #set} would replace; empty for a new key. */
    public static Optional<String> get(Document document, String key) {
        List<Part> parts = read(document).documents();
        Part part = parts.get(holder(parts, key));
        return Optional.ofNullable(name(document, part, key)).map(part.keys()::get);
    }

    private static Document read(Document document) {
        String file = document.file();
        if (document.keys() == null)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    file + ": plain text has no keys (expected: a file of keys and values)");
        return document;
    }

    /** The document that gives the key its value, or that is to have it. */
    private static int holder(List<Part> parts, String key) {
        int best = parts.size() - 1;
        int rank = 0;
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            boolean has = part.keys().keySet().stream().anyMatch(each -> isSame(each, key));
            int now = part.isForAll() ? has ? 4 : part.profiles().isBlank() ? 3 : 2 : has ? 1 : 0;
            if (now < rank) continue;
            best = i;
            rank = now;
        }
        return best;
    }

    private static boolean isSame(String name, String key) {
        return name.equals(key) || name.indexOf('[') >= 0 && KeyPath.plain(name).equals(KeyPath.plain(key));
    }

    /** What the document calls the key; null when it has none. Numbers and names in brackets also have a dotted form. */
    private static @Nullable String name(Document document, Part part, String key) {
        if (part.keys().containsKey(key)) return key;
        if (document.format() == Format.PROPERTIES) return null;
        return part.keys().keySet().stream()
                .filter(each -> isSame(each, key))
                .findFirst()
                .orElse(null);
    }

    private static Document set(Document document, int index, String key, String value) {
        Part part = document.documents().get(index);
        String known = name(document, part, key);
        String name = known == null ? key : known;
        if (value.equals(part.keys().get(name))) return document;
        Map<String, String> wanted = new LinkedHashMap<>(part.keys());
        wanted.put(name, value);
        return edited(document, index, wanted, name, (editor, old) -> editor.set(old, name, value));
    }

    private interface Rewrite {
        String apply(KeyEditor editor, String text);
    }

    private static Document edited(
            Document document, int index, Map<String, String> wanted, String key, Rewrite rewrite) {
        TextFile read = Documents.read(document.bytes());
        String text = read.text();
        Part part = document.documents().get(index);
        String old = text.substring(part.start(), part.end());
        // Editors know line feeds only; where all lines end otherwise, that is put back.
        String lineEnd = read.lineEnd();
        String other = text.replace(lineEnd, "");
        boolean alike = other.indexOf('\n') < 0 && other.indexOf('\r') < 0;
        String changed = rewrite.apply(editor(document), alike ? old.replace(lineEnd, "\n") : old);
        if (alike) changed = changed.replace("\n", lineEnd);
        Bytes bytes = read.encoded(text.substring(0, part.start()) + changed + text.substring(part.end()));
        List<Map<String, String>> expected = keys(document.documents());
        expected.set(index, wanted);
        expected.removeIf(Map::isEmpty);
        try {
            Document made = document.withContent(bytes);
            List<Map<String, String>> now = keys(made.documents());
            now.removeIf(Map::isEmpty);
            if (now.equals(expected)) return made;
        } catch (AttuneException e) {
            throw refused(key, e);
        }
        throw refused(key, null);
    }

    private static List<Map<String, String>> keys(List<Part> parts) {
        List<Map<String, String>> keys = new ArrayList<>();
        for (Part each : parts) keys.add(each.keys());
        return keys;
    }

    private static KeyEditor editor(Document document) {
        return switch (document.format()) {
            case PROPERTIES -> new PropertiesEditor();
            case YAML -> new YamlEditor();
            case JSON -> new JsonEditor();
            case TOML -> new TomlEditor();
            case XML -> new XmlEditor();
            case TEXT, BINARY -> throw new IllegalStateException("text has no keys");
        };
    }

    static NotEditableException refused(String key, @Nullable Throwable cause) {
        return new NotEditableException(key, cause);
    }

    /** A key cannot be changed without changing other keys. */
    static final class NotEditableException extends AttuneException {
        private NotEditableException(String key, @Nullable Throwable cause) {
            super(
                    ErrorCode.FAILED_PRECONDITION,
                    "key: " + shortened(key)
                            + " cannot be changed without changing others (expected: edit the text of the file)",
                    cause);
        }
    }

    private static String shortened(String key) {
        return key.length() <= 80 ? key : key.substring(0, 80) + "…";
    }
}
