package dev.attune.config.edit;

import java.util.List;
import java.util.function.UnaryOperator;

/** Edits the maps and lists that JSON, YAML and TOML write in braces and brackets. Comments stay with their entries. */
final class InlineSyntax {
    private final String text;
    private final UnaryOperator<String> label;

    /** @param label returns a name with what separates it from its value */
    InlineSyntax(String text, UnaryOperator<String> label) {
        this.text = text;
        this.label = label;
    }

    /** Returns a literal inside one map or list for each name. */
    String nest(List<String> names, String literal) {
        String nested = literal;
        for (int i = names.size() - 1; i >= 0; i--)
            nested = names.get(i).equals("[0]") ? "[" + nested + "]" : "{" + label.apply(names.get(i)) + nested + "}";
        return nested;
    }

    /** Adds an entry after the last one. A holder that is null becomes a map or a list. */
    String append(SourceNode holder, List<String> names, String literal) {
        if (holder.kind == SourceNode.Kind.SCALAR)
            return Splice.replace(text, holder.start, holder.end, nest(names, literal));
        String entry = (holder.kind == SourceNode.Kind.LIST ? "" : label.apply(names.get(0)))
                + nest(names.subList(1, names.size()), literal);
        return appendEntry(holder, entry);
    }

    /** Adds the text of an entry after the last one. */
    String appendEntry(SourceNode holder, String entry) {
        if (holder.children.isEmpty()) return Splice.insert(text, holder.start + 1, entry);
        SourceNode last = holder.lastChild();
        if (!Splice.startsLine(text, last.entryStart)) return Splice.insert(text, last.end, ", " + entry);
        String line = "\n" + Splice.indent(text, last.entryStart) + entry;
        int comma = findCommaAfter(last);
        int end = comma < 0 ? last.end : comma + 1;
        int lineEnd = skipComments(end, false);
        if (text.charAt(lineEnd) == '\n' || text.charAt(lineEnd) == '\r') end = lineEnd;
        return comma >= 0
                ? Splice.insert(text, end, line + ",")
                : Splice.insert(Splice.insert(text, end, line), last.end, ",");
    }

    /** Removes an entry and one comma. */
    String remove(SourceNode node) {
        List<SourceNode> siblings = node.requireParent().children;
        int index = siblings.indexOf(node);
        int comma = findCommaAfter(node);
        if (comma >= 0) return removeEntry(node.entryStart, Splice.skipBlanks(text, comma + 1));
        if (index == 0) return removeEntry(node.entryStart, node.end);
        int before = findCommaAfter(siblings.get(index - 1));
        if (text.substring(before + 1, node.entryStart).isBlank() && !ownsLines(node.entryStart, node.end))
            return Splice.replace(text, before, node.end, "");
        return Splice.replace(removeEntry(node.entryStart, node.end), before, before + 1, "");
    }

    /** Returns whether a map with one entry has no comment, which removing the map would lose. */
    boolean isBare(SourceNode map) {
        SourceNode only = map.lastChild();
        return map.inline
                && text.substring(map.start + 1, only.entryStart).isBlank()
                && text.substring(only.end, map.end - 1).isBlank();
    }

    private String removeEntry(int from, int to) {
        if (!ownsLines(from, to)) return Splice.replace(text, from, to, "");
        return Splice.replace(text, Splice.lineStart(text, from), Splice.lineEnd(text, skipComments(to, false)), "");
    }

    private boolean ownsLines(int from, int to) {
        char next = text.charAt(skipComments(to, false));
        return Splice.startsLine(text, from) && (next == '\n' || next == '\r');
    }

    private int findCommaAfter(SourceNode node) {
        int next = skipComments(node.end, true);
        return text.charAt(next) == ',' ? next : -1;
    }

    private int skipComments(int from, boolean acrossLines) {
        int at = from;
        while (true) {
            char c = text.charAt(at);
            int close = text.startsWith("/*", at) ? text.indexOf("*/", at + 2) : -1;
            if (c == '#' || text.startsWith("//", at)) at = Splice.contentEnd(text, at);
            else if (close > 0) at = close + 2;
            else if (c == ' ' || c == '\t' || (acrossLines && Character.isWhitespace(c))) at++;
            else return at;
        }
    }
}
