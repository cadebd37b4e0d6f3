package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.Part;
import dev.attune.config.format.PlainScalar;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.KeyPath;
import dev.attune.model.text.TextFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes one edit in one document of a file, parses the result and compares its keys with the intended ones. An edit
 * that would change anything else is refused. Not thread-safe.
 */
final class DocumentEditor {
    /** Each entry that is removed separately costs a scan of the document. */
    private static final long SCANNED_CHARACTERS_MAX = 32 << 20;
    /** YAML reads these numbers in base 8 or 60, which few people intend. */
    private static final Pattern OTHER_BASE = Pattern.compile("[-+]?0[0-9_].*|.*:.*");

    private final Document file;
    private final int index;
    private final Part part;
    private final TextFile decoded;
    private final String lineEnd;
    private final KeyEditor editor;
    private final BiPredicate<String, String> mayFollow;

    /** @param mayFollow whether another key may take a value too, as an alias of the edited key does */
    DocumentEditor(Document file, int index, BiPredicate<String, String> mayFollow) {
        this.file = file;
        this.index = index;
        this.mayFollow = mayFollow;
        part = file.documents().get(index);
        decoded = Documents.read(file.bytes());
        lineEnd = findLineEnd(decoded);
        editor = KeyEditor.create(
                file.format(), file.text().substring(part.start(), part.end()).replace(lineEnd, "\n"), file.limits());
        editor.isAscii = file.format() == Format.PROPERTIES
                && file.text().length() == file.bytes().size();
    }

    /** Editors write line feeds. If all lines of a file end differently, this returns the ending to restore afterwards. */
    static String findLineEnd(TextFile decoded) {
        String other = decoded.text().replace(decoded.lineEnd(), "");
        return other.indexOf('\n') < 0 && other.indexOf('\r') < 0 ? decoded.lineEnd() : "\n";
    }

    /** Makes a new key consist of these names. */
    void usePath(List<String> names) {
        editor.path = names;
    }

    /** Replaces the default limit, which is the size limit of a file. */
    DocumentEditor useOutput(EditOutput output) {
        editor.output = output;
        return this;
    }

    boolean hasTypes() {
        return hasTypes(file.format());
    }

    static boolean hasTypes(Format format) {
        return format != Format.PROPERTIES && format != Format.XML;
    }

    /** Returns whether a key has a value, or names a map or a list. */
    boolean contains(String key) {
        return !findEntries(editor, key).isEmpty()
                || (!hasWholeNames() && part.keys().keySet().stream().anyMatch(each -> isWithin(each, key)));
    }

    /** Returns whether a name with dots is one name, as a flag's is. In settings, it is short for nested maps. */
    private boolean hasWholeNames() {
        return Format.isFixed(file.file()) && file.format() == Format.JSON;
    }

    private boolean isWithin(String key, String parent) {
        return Splice.isWithin(key, parent) && (editor.hasAttributes() || !key.startsWith("@", parent.length()));
    }

    boolean isList(String key) {
        SourceNode node = editor.findOrigin(key);
        return node != null && node.kind == SourceNode.Kind.LIST;
    }

    int countElements(String list) {
        SourceNode node = list.isEmpty() ? editor.root : editor.findOrigin(list);
        if (node != null && node.kind == SourceNode.Kind.LIST) return node.children.size();
        int count = node != null && file.format() == Format.XML ? 1 : 0;
        for (String key : part.keys().keySet()) count = Math.max(count, findIndex(key, list) + 1);
        return count;
    }

    /** Returns the index of the element of a list that a key is in, or -1. */
    private static int findIndex(String key, String list) {
        if (!key.startsWith(list + "[")) return -1;
        String name = KeyPath.names(key.substring(list.length())).get(0);
        return Splice.isIndex(name) ? Integer.parseInt(name.substring(1, name.length() - 1)) : -1;
    }

    /** Sets a value. Without a requested type it keeps the old type if the value has a spelling of that type. */
    Document set(String key, String value, @Nullable LiteralType requested) {
        if (requested == null && file.format() == Format.YAML && PlainScalar.isMeantAsText(key, value) && !isList(key))
            return write(key, value, LiteralType.STRING);
        if (requested == null && value.equals(part.keys().get(key))) return file;
        if (!hasTypes()) return write(key, value, LiteralType.STRING);
        if (requested == null) return write(key, value, chooseType(key, value));
        if (requested == LiteralType.MAP && value.equals("{}")) return write(key, value, requested);
        String literal = requested == LiteralType.NULL && value.isEmpty() ? "null" : value;
        if (requested != LiteralType.STRING && requested != LiteralType.LIST && editor.classify(literal) != requested)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "value: not a " + requested.word() + " in " + file.format() + " (expected: another value or type)");
        return write(key, literal, requested);
    }

    private LiteralType chooseType(String key, String value) {
        if (isList(key))
            throw new NotEditableException(
                    key, "is a list (expected: a JSON array as the value, or the key " + key + "[+] to append)");
        SourceNode old = editor.findOrigin(key);
        SourceNode holder = editor.findHolder(key);
        // A new element takes the type of the one before it.
        if (old == null
                && holder.kind == SourceNode.Kind.LIST
                && !holder.children.isEmpty()
                && key.startsWith(holder.key + holder.nextIndex()))
            old = editor.findOrigin(holder.lastChild().key + key.substring((holder.key + holder.nextIndex()).length()));
        if (old == null || old.kind != SourceNode.Kind.SCALAR)
            return value.equals("[]") ? LiteralType.LIST : LiteralType.infer(value);
        boolean otherBase = old.type == LiteralType.NUMBER
                && OTHER_BASE.matcher(value).matches()
                && !OTHER_BASE
                        .matcher(editor.text.substring(old.start, old.end))
                        .matches();
        return old.type == LiteralType.STRING || (editor.classify(value) == old.type && !otherBase)
                ? old.type
                : LiteralType.infer(value);
    }

    private Document write(String key, String value, LiteralType type) {
        List<String> dotted =
                file.format() == Format.YAML || file.format() == Format.JSON ? editor.findDottedPath(key) : List.of();
        if (!dotted.isEmpty()) {
            usePath(dotted);
            return verifyValue(key, value, type, editor.insert(key, value, type));
        }
        SourceNode node = editor.find(key);
        if (node != null && !node.children.isEmpty())
            throw new NotEditableException(
                    key,
                    "is a " + (node.kind == SourceNode.Kind.LIST ? "list" : "map")
                            + " (expected: a key below it, or remove it first)");
        return verifyValue(
                key,
                value,
                type,
                node == null
                        ? editor.insert(key, value, type)
                        : editor.replace(node, value, type).applyTo(editor.text));
    }

    private Document verifyValue(String key, String value, LiteralType type, String changed) {
        Document result = parse(key, changed);
        Map<String, String> wanted = new LinkedHashMap<>(part.keys());
        // The reader normalizes a literal such as 1_000, which was written as it was given.
        boolean literal =
                type != LiteralType.STRING && index < result.documents().size();
        wanted.put(key, literal ? result.documents().get(index).keys().getOrDefault(key, value) : value);
        if (type == LiteralType.MAP) wanted.remove(key);
        return verify(key, result, wanted);
    }

    /** Removes a value, or else the map or list of that name. Later elements of a list move up. */
    Document remove(String key) {
        List<SourceNode> entries = findEntries(editor, key);
        if (entries.isEmpty())
            throw new NotEditableException(key, "comes from an anchor (expected: edit the text of the file)");
        if ((long) entries.size() * editor.text.length() > SCANNED_CHARACTERS_MAX)
            throw new NotEditableException(key, "has too many separate entries (expected: edit the text of the file)");
        String changed = editor.remove(entries.get(entries.size() - 1));
        for (int left = entries.size() - 1; left > 0; left--) {
            parse(key, changed);
            KeyEditor next = KeyEditor.create(file.format(), changed, file.limits());
            changed = next.remove(findEntries(next, key).get(left - 1));
        }
        Map<String, String> wanted = listRemainingKeys(key, entries.get(0));
        // Without this document, the only other one would be delivered to all profiles.
        if (wanted.isEmpty()
                && file.format() == Format.YAML
                && KeyEdits.isOnlyConditional(parse(key, changed))
                && file.documents().size() > 1) changed = Splice.closed(changed) + "{}\n";
        return verify(key, parse(key, changed), wanted);
    }

    private boolean isRemovedWith(String other, String key) {
        return part.keys().containsKey(key) && !editor.hasAttributes() ? other.equals(key) : isWithin(other, key);
    }

    private List<SourceNode> findEntries(KeyEditor scanned, String key) {
        if (hasWholeNames())
            return scanned.nodes.stream()
                    .filter(node -> node.parent != null && node.key.equals(key))
                    .min(Comparator.comparingInt(
                            node -> node.requireParent().key.length()))
                    .stream()
                    .toList();
        return scanned.nodes.stream()
                .filter(node -> !node.implicit && isRemovedWith(node.key, key))
                .filter(node -> node.requireParent().implicit
                        || node.requireParent().parent == null
                        || !isRemovedWith(node.requireParent().key, key))
                .toList();
    }

    private Map<String, String> listRemainingKeys(String key, SourceNode removed) {
        boolean shifts = removed.key.equals(key) && editor.shiftsSiblings(removed);
        String list = shifts ? key.substring(0, key.lastIndexOf('[')) : "";
        int gap = shifts ? findIndex(key, list) : Integer.MAX_VALUE;
        Map<String, String> remaining = new LinkedHashMap<>();
        Set<String> inside = new LinkedHashSet<>();
        for (SourceNode node : hasWholeNames() ? editor.nodes : List.<SourceNode>of())
            if (node.start >= removed.start && node.end <= removed.end) inside.add(node.key);
        part.keys().forEach((other, value) -> {
            if (hasWholeNames() ? inside.contains(other) : isRemovedWith(other, key)) return;
            int position = findIndex(other, list);
            remaining.put(
                    position > gap
                            ? list + "[" + (position - 1) + other.substring(other.indexOf(']', list.length()))
                            : other,
                    value);
        });
        return remaining;
    }

    private Document parse(String key, String changed) {
        // Content that is already too large may still shrink.
        if (changed.length() > editor.text.length()) editor.output.requireSize(changed.length());
        Bytes content =
                decoded.encoded(Splice.replace(file.text(), part.start(), part.end(), changed.replace("\n", lineEnd)));
        if (content.size() > file.bytes().size()) editor.output.requireSize(content.size());
        return parse(file, key, content);
    }

    /** Parses the content that an edit of a key gives a file. */
    static Document parse(Document file, String key, Bytes bytes) {
        try {
            return file.withContent(bytes);
        } catch (InvalidDocumentException e) {
            // The message of the parser may quote the value.
            throw new NotEditableException(
                    key,
                    String.valueOf(e.getMessage()).contains("undefined alias")
                            ? "has an anchor that line " + e.line() + " uses (expected: edit the text of the file)"
                            : "cannot be edited, because the result would not be valid " + file.format()
                                    + " within the limits (expected: edit the text of the file)");
        }
    }

    private Document verify(String key, Document result, Map<String, String> wanted) {
        List<Map<String, String>> expected =
                new ArrayList<>(file.documents().stream().map(Part::keys).toList());
        expected.set(index, wanted);
        if (wanted.isEmpty() && result.documents().size() < expected.size()) expected.remove(index);
        if (expected.size() != result.documents().size())
            throw new NotEditableException(
                    key,
                    "cannot be edited, because documents would be joined or split (expected: edit the text of the file)");
        if (file.documents().size() > 1 && KeyEdits.isOnlyConditional(result))
            throw new NotEditableException(
                    key,
                    "is the last key for all profiles, and a single remaining document would be delivered to everybody (expected: set another key first)");
        for (int i = 0; i < expected.size(); i++)
            requireKeys(
                    key,
                    normalize(expected.get(i)),
                    normalize(result.documents().get(i).keys()));
        return result;
    }

    private void requireKeys(String edited, Map<String, String> expected, Map<String, String> actual) {
        String key = normalize(edited);
        Set<String> all = new LinkedHashSet<>(expected.keySet());
        all.addAll(actual.keySet());
        for (String other : all) {
            String value = actual.get(other);
            if (Objects.equals(value, expected.get(other))) continue;
            if (other.equals(key))
                throw new NotEditableException(
                        edited,
                        expected.containsKey(key)
                                ? "would not be read back with this value (expected: edit the text of the file)"
                                : "would get the value of an anchor (expected: edit the text of the file)");
            // An empty list or element has a key of its own, until it gets a child.
            boolean emptyParent = isWithin(key, other)
                    && actual.getOrDefault(other, "").isEmpty()
                    && expected.getOrDefault(other, "").isEmpty();
            if (emptyParent || (value != null && mayFollow.test(other, value))) continue;
            throw new NotEditableException(
                    edited,
                    "cannot be edited without also " + (value == null ? "removing " : "changing ")
                            + NotEditableException.shorten(other) + " (expected: edit the text of the file)");
        }
    }

    private Map<String, String> normalize(Map<String, String> keys) {
        if (file.format() != Format.XML) return keys;
        Map<String, String> normalized = new LinkedHashMap<>();
        keys.forEach((key, value) -> normalized.put(normalize(key), value));
        return normalized;
    }

    /** An XML element has an index only while it has siblings of its name. */
    private String normalize(String key) {
        return file.format() == Format.XML ? key.replace("[0]", "") : key;
    }
}
