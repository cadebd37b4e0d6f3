package dev.attune.config.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A value, map or list with its position in the text of one document. Only the scanner that creates it modifies it. */
final class SourceNode {
    /** What a node holds. */
    enum Kind {
        SCALAR,
        MAP,
        LIST
    }

    final @Nullable SourceNode parent;
    /** The flattened key; empty for the root. */
    final String key;

    final List<SourceNode> children = new ArrayList<>();
    /** The nodes whose keys this one gets through a YAML alias or merge, highest precedence first. */
    final List<SourceNode> inherited = new ArrayList<>();
    /** The offset of the name, or of the dash of a list element. */
    final int entryStart;

    Kind kind = Kind.SCALAR;
    LiteralType type = LiteralType.STRING;
    /** The offset of the value. */
    int start;
    /** The offset after the value. */
    int end;
    /** Whether the children are in brackets or braces, with commas between them. */
    boolean inline;

    boolean alias;
    /** A YAML tag that names no {@link LiteralType}; empty for none. */
    String customTag = "";
    /** Whether it has no text apart from its children, like TOML's array of tables. */
    boolean implicit;

    SourceNode(@Nullable SourceNode parent, String key, int entryStart) {
        this.parent = parent;
        this.key = key;
        this.entryStart = entryStart;
        this.start = entryStart;
        this.end = entryStart;
    }

    SourceNode lastChild() {
        return children.get(children.size() - 1);
    }

    SourceNode requireParent() {
        return Objects.requireNonNull(parent);
    }

    boolean isElement() {
        return parent != null && parent.kind == Kind.LIST;
    }

    /** Returns the index of the element after the last, in brackets. */
    String nextIndex() {
        return "[" + children.size() + "]";
    }
}
