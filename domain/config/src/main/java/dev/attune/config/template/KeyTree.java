package dev.attune.config.template;

import dev.attune.config.format.Document;
import dev.attune.config.format.WrittenNode;
import dev.attune.config.format.WrittenNode.Kind;
import dev.attune.model.config.KeyPath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Merged config keys as nested maps and lists. A node is found by its flattened key, however its file nests it, and is
 * listed under the name that the file gives it, dots included. A node can have both a value and members. Not thread-safe.
 */
final class KeyTree {
    private final String segment;
    private final @Nullable KeyTree parent;
    private final Map<String, KeyTree> children = new LinkedHashMap<>();
    private final Map<String, KeyTree> members = new LinkedHashMap<>();
    private @Nullable String key;
    private @Nullable String value;
    private String spelling = "";
    // Null until a file has given this node.
    private @Nullable Kind kind;

    private KeyTree(String segment, @Nullable KeyTree parent) {
        this.segment = segment;
        this.parent = parent;
    }

    /**
     * Returns the tree of the keys. If two spellings name the same node, the first wins.
     *
     * @param keys the merged and resolved values
     * @param files the files that they come from, highest precedence first
     */
    static KeyTree of(Map<String, String> keys, List<Document> files) {
        KeyTree root = new KeyTree("", null);
        keys.forEach((key, value) -> {
            KeyTree node = root.create(key);
            if (node.value != null) return;
            node.key = key;
            node.value = value;
        });
        for (Document file : files) {
            for (WrittenNode each : WrittenNode.listRoots(file)) if (each.kind() == Kind.MAP) root.addWritten(each);
            Objects.requireNonNullElse(file.keys(), Map.<String, String>of())
                    .keySet()
                    .forEach(root::addFlat);
        }
        keys.keySet().forEach(root::addFlat);
        return root;
    }

    private KeyTree create(String path) {
        KeyTree node = this;
        if (!path.isEmpty()) for (String each : KeyPath.names(path)) node = node.addChild(each);
        return node;
    }

    private KeyTree addChild(String childSegment) {
        return children.computeIfAbsent(stripBrackets(childSegment), name -> new KeyTree(childSegment, this));
    }

    /** Adds the shape of a node to this root. Returns null if the merged keys have nothing of it. */
    private @Nullable KeyTree addWritten(WrittenNode written) {
        KeyTree node = written.key().isEmpty() ? this : find(written.key());
        boolean isMap = written.kind() == Kind.MAP;
        // Maps are merged by key. A value or a list comes whole from one file.
        if (node != null && node.kind != null && (!isMap || node.kind == Kind.LIST)) {
            if (node.kind != Kind.MAP
                    || node.value == null
                    || !written.members().isEmpty()) return null;
        }
        if (!isMap && written.members().isEmpty()) {
            if (node == null || node.value == null) return null;
            node.kind = written.kind();
            node.spelling = written.spelling();
            return node;
        }
        Map<String, KeyTree> found = new LinkedHashMap<>();
        written.members().forEach((name, member) -> {
            KeyTree child = addWritten(member);
            // Brackets are Spring's way to keep a name whole.
            if (child != null) found.put(name.matches("\\[[0-9]+]") ? name : stripBrackets(name), child);
        });
        if (found.isEmpty() && !written.members().isEmpty()) return null;
        KeyTree container = create(written.key());
        if (container.kind == null) container.kind = written.kind();
        found.forEach(container.members::putIfAbsent);
        return container;
    }

    /** Adds a key that no file has nested to this root. Every dot then starts a map. */
    private void addFlat(String path) {
        KeyTree leaf = find(path);
        if (leaf == null || leaf.value == null || (leaf.kind != null && leaf.kind != Kind.MAP)) return;
        leaf.kind = Kind.STRING;
        for (KeyTree node = leaf; node.parent != null; node = node.parent) {
            KeyTree above = node.parent;
            above.members.putIfAbsent(stripBrackets(node.segment), node);
            if (above.kind == null && node.segment.equals("[0]") && above.parent != null) above.kind = Kind.LIST;
        }
    }

    private static String stripBrackets(String segment) {
        return KeyPath.isBracketed(segment) ? segment.substring(1, segment.length() - 1) : segment;
    }

    /** Returns the node at a path such as {@code pool.hosts[0]}, or null if there is none. */
    @Nullable KeyTree find(String path) {
        KeyTree node = this;
        for (String each : KeyPath.names(path)) {
            node = node.children.get(stripBrackets(each));
            if (node == null) return null;
        }
        return node;
    }

    /** Returns the last part of the flattened key. */
    String name() {
        return stripBrackets(segment);
    }

    /** Returns the flattened key of this node, as the file spells it. */
    String key() {
        if (key != null) return key;
        if (parent == null) return "";
        return parent.parent == null ? segment : KeyPath.join(List.of(parent.key(), segment));
    }

    /** Returns the value as its file spells it, or null for a map or a list with elements. */
    @Nullable String value() {
        return spelling.isEmpty() ? value : spelling;
    }

    Kind kind() {
        return kind == null ? Kind.MAP : kind;
    }

    /** Returns the entries under their written names. For the first part of a dotted name, returns the next parts. */
    Map<String, KeyTree> members() {
        return kind == null && members.isEmpty() ? children : members;
    }

    /** Returns the elements in order, or none unless this is a list without gaps. */
    List<KeyTree> elements() {
        List<KeyTree> elements = new ArrayList<>();
        for (int i = 0; kind == Kind.LIST && i < members.size(); i++) {
            KeyTree element = members.get(Integer.toString(i));
            if (element == null) return List.of();
            elements.add(element);
        }
        return elements;
    }
}
