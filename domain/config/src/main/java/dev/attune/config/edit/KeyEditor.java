package dev.attune.config.edit;

import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.model.config.KeyPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Scans one valid document and rewrites parts of it. Each rewrite returns a new text, which {@link DocumentEditor}
 * parses and verifies. Not thread-safe.
 */
abstract class KeyEditor {
    private static final int ALIAS_STEPS_MAX = 64;
    private static final String LOGGERS = "logging.level";
    // The node, its key and lists, and its entries in the indexes.
    private static final int NODE_BYTES = 220;

    final String text;
    final SourceNode root = new SourceNode(null, "", 0);
    /** All nodes but the root, in the order of the text. */
    final List<SourceNode> nodes = new ArrayList<>();

    /** The names of the key that is added; empty to split that key at its dots. */
    List<String> path = List.of();

    /** Escapes and indents new content within a size limit. */
    EditOutput output = EditOutput.FILE;

    /** Whether the whole file is ASCII. Properties then stay so, because many programs read them as Latin-1. */
    boolean isAscii;

    private final Map<String, SourceNode> byKey = new LinkedHashMap<>();
    // Maps, lists and overridden lines have nodes too, so the limits on keys do not limit the nodes.
    private final DerivedMemoryLimit memory;

    KeyEditor(String text, ParseLimits limits) {
        this.memory = limits.limit("Locating the keys", 4);
        this.text = text;
        root.kind = SourceNode.Kind.MAP;
    }

    static KeyEditor create(Format format, String text, ParseLimits limits) {
        return switch (format) {
            case PROPERTIES -> new PropertiesEditor(text, limits);
            case YAML -> new YamlEditor(text, limits);
            case JSON -> new JsonEditor(text, limits);
            case TOML -> new TomlEditor(text, limits);
            case XML -> new XmlEditor(text, limits);
            case TEXT, BINARY -> throw new IllegalStateException("format: " + format + " has no keys");
        };
    }

    /** Returns the type that the format gives this spelling without quotes. */
    abstract LiteralType classify(String literal);

    /** Returns the replacement for a scalar or an empty map or list. A value that is not a string is written as it is. */
    abstract TextEdit replace(SourceNode node, String value, LiteralType type);

    /** Adds a key that has no node. */
    abstract String insert(String key, String value, LiteralType type);

    /** Removes a node, and the maps above it that have nothing else. */
    abstract String remove(SourceNode node);

    /** Returns the offset where the text of a value begins, with the white space and comments that belong to it. */
    int findHeadEnd(SourceNode node) {
        return node.start;
    }

    /** Returns whether removing this node renumbers the siblings after it. */
    boolean shiftsSiblings(SourceNode node) {
        return node.isElement();
    }

    /** Creates a node with a name relative to its parent. */
    final SourceNode add(SourceNode parent, String name, int entryStart) {
        memory.count((long) NODE_BYTES + parent.key.length() + name.length());
        SourceNode node = new SourceNode(parent, Splice.join(parent.key, name), entryStart);
        parent.children.add(node);
        nodes.add(node);
        return node;
    }

    /** Returns the node that is written for a key. The last one counts, but a scalar comes before a map of that name. */
    final @Nullable SourceNode find(String key) {
        if (byKey.isEmpty())
            for (SourceNode node : nodes)
                byKey.merge(node.key, node, (first, later) -> later.kind == SourceNode.Kind.SCALAR ? later : first);
        return byKey.get(key);
    }

    /** Returns the deepest node above a key. */
    final SourceNode findHolder(String key) {
        if (isPath(key)) {
            for (int size = path.size() - 1; size > 0; size--) {
                SourceNode found = find(KeyPath.join(path.subList(0, size)));
                if (found != null) return found;
            }
            return root;
        }
        for (int end = key.length() - 1; end > 0; end--) {
            SourceNode found = Splice.isSeparator(key.charAt(end)) ? find(key.substring(0, end)) : null;
            if (found != null && (key.charAt(end) != '@' || hasAttributes())) return found;
        }
        return root;
    }

    private boolean isPath(String key) {
        return !path.isEmpty() && KeyPath.join(path).equals(key);
    }

    /**
     * Returns the path that adds a key as one dotted name, if another entry is in the way of nesting it. This applies to maps whose names
     * have dots, such as loggers: {@code com.example} and {@code com.example.orders} both have a value. Otherwise returns no names.
     */
    final List<String> findDottedPath(String key) {
        boolean logger = key.startsWith(LOGGERS + ".");
        SourceNode existing = find(key);
        if (existing != null && (!logger || existing.kind != SourceNode.Kind.MAP || existing.children.isEmpty()))
            return List.of();
        SourceNode obstacle = existing != null ? existing : findHolder(key);
        if (existing == null && (obstacle.kind != SourceNode.Kind.SCALAR || obstacle.type == LiteralType.NULL))
            return List.of();
        SourceNode map = obstacle.parent;
        // A map cannot have the same name twice, so the name of a logger that has others below it starts one level
        // higher.
        if (existing != null && map != null) map = map.parent;
        if (map == null || map.kind != SourceNode.Kind.MAP) return List.of();
        String name = Splice.relativize(key, map.key);
        boolean dotted = logger
                ? obstacle.key.length() > LOGGERS.length()
                : Splice.relativize(obstacle.key, map.key).contains(".");
        if (!dotted || name.contains("[")) return List.of();
        return map.key.isEmpty() ? List.of(name) : List.of(map.key, name);
    }

    /** Returns the application's own tags on a key and on the maps and lists above it. */
    final String findTags(String key) {
        StringBuilder tags = new StringBuilder();
        for (SourceNode node = findOrigin(key); node != null; node = node.parent) tags.append(node.customTag);
        return tags.toString();
    }

    /** Returns whether {@code @} in a key starts the name of an attribute. */
    boolean hasAttributes() {
        return false;
    }

    /** Returns the node that spells the value of a key, following aliases and merges. */
    final @Nullable SourceNode findOrigin(String key) {
        Deque<String> candidates = new ArrayDeque<>(List.of(key));
        for (int step = 0; step < ALIAS_STEPS_MAX && !candidates.isEmpty(); step++) {
            String next = candidates.pop();
            SourceNode node = find(next);
            if (node != null) return node.alias ? node.inherited.get(0) : node;
            SourceNode holder = findHolder(next);
            for (int i = Math.min(holder.inherited.size(), ALIAS_STEPS_MAX) - 1; i >= 0; i--)
                candidates.push(Splice.join(holder.inherited.get(i).key, Splice.relativize(next, holder.key)));
        }
        return null;
    }

    /** Returns the segments of a new key below its holder. Refuses a key below a value, and a gap in a list. */
    final List<String> listMissingNames(SourceNode holder, String key) {
        List<String> names = KeyPath.names(Splice.relativize(key, holder.key));
        for (int size = isPath(key) ? path.size() - 1 : -1; size >= 0; size--)
            if (KeyPath.join(path.subList(0, size)).equals(holder.key)) names = path.subList(size, path.size());
        String name = holder.key.isEmpty() ? "the root" : holder.key;
        if (holder.kind == SourceNode.Kind.SCALAR && holder.type != LiteralType.NULL)
            throw new NotEditableException(
                    key, "cannot be added, because " + name + " is a single value (expected: a map or a list)");
        if (holder.kind == SourceNode.Kind.LIST && !names.get(0).equals(holder.nextIndex()))
            throw new NotEditableException(
                    key,
                    "cannot be added, because " + name + " is a list of " + holder.children.size() + " (expected: "
                            + holder.key + "[+] to append)");
        if (holder.kind == SourceNode.Kind.MAP && holder.end > 0 && names.get(0).equals("[0]"))
            throw new NotEditableException(key, "cannot be added, because " + name + " is a map (expected: a list)");
        for (String each : names.subList(holder.kind == SourceNode.Kind.SCALAR ? 0 : 1, names.size()))
            if (Splice.isIndex(each) && !each.equals("[0]"))
                throw new NotEditableException(key, "would leave a gap in a new list (expected: the index 0)");
        return names;
    }

    /** Returns the outermost node that holds nothing but this one. A list and its elements stay. */
    static SourceNode findOutermost(SourceNode node, Predicate<SourceNode> removable) {
        SourceNode top = node;
        while (true) {
            SourceNode above = top.requireParent();
            if (above.parent == null
                    || above.kind != SourceNode.Kind.MAP
                    || above.children.size() > 1
                    || above.isElement()
                    || !removable.test(above)) return top;
            top = above;
        }
    }
}
