package dev.attune.config.edit;

import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.YamlScalar;
import dev.attune.config.format.YamlText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/** Edits YAML, and keeps anchors, tags and the style of quotes. It scans events, because only they locate an alias. */
final class YamlEditor extends KeyEditor {
    private static final Resolver RESOLVER = new Resolver();
    private static final Map<Tag, LiteralType> TYPES = Map.of(
            Tag.STR,
            LiteralType.STRING,
            Tag.INT,
            LiteralType.NUMBER,
            Tag.FLOAT,
            LiteralType.NUMBER,
            Tag.BOOL,
            LiteralType.BOOLEAN,
            Tag.NULL,
            LiteralType.NULL,
            Tag.TIMESTAMP,
            LiteralType.DATE);
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./][A-Za-z0-9_./+@% -]*(?<! )");
    /** An anchor or a tag. */
    private static final Pattern PROPERTY = Pattern.compile("!<[^>]*>|[&!][^\\s,\\[\\]{}]*");

    private final InlineSyntax syntax;
    private final Parser parser;
    private final Map<String, SourceNode> anchors = new LinkedHashMap<>();
    /** For each node, the offset after its colon or dash and after its anchor and tag. */
    private final Map<SourceNode, Integer> headEnds = new LinkedHashMap<>();

    private final Map<SourceNode, Tag> tags = new LinkedHashMap<>();
    // Marks count code points, so each conversion continues from the last.
    private int lastCodePoint;
    private int lastOffset;

    YamlEditor(String text, ParseLimits limits) {
        super(text, limits);
        syntax = new InlineSyntax(text, name -> spellName(name) + ": ");
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        parser = new ParserImpl(new YamlText(text), options);
        try {
            while (!parser.checkEvent(Event.ID.StreamEnd) && !(parser.peekEvent() instanceof NodeEvent))
                parser.getEvent();
            if (!parser.checkEvent(Event.ID.StreamEnd))
                scan(root, toOffset(parser.peekEvent().getStartMark()));
        } catch (YAMLException e) {
            // The whole file was read before, so this document lacks only the directives above it.
            throw new InvalidDocumentException(
                    0, 0, "the keys of YAML with a TAG directive cannot be listed or edited (expected: edit the text)");
        }
    }

    private void scan(SourceNode node, int afterIndicator) {
        NodeEvent event = (NodeEvent) parser.getEvent();
        int end = toOffset(event.getEndMark());
        int head = skipProperties(afterIndicator, end);
        headEnds.put(node, head);
        node.start = Splice.skipComments(text, head);
        node.end = end;
        if (event instanceof AliasEvent) {
            SourceNode target = Objects.requireNonNull(anchors.get(event.getAnchor()));
            node.alias = true;
            node.kind = target.kind;
            node.inherited.add(target);
            return;
        }
        if (event.getAnchor() != null) anchors.put(event.getAnchor(), node);
        String tag = event instanceof ScalarEvent value ? value.getTag() : ((CollectionStartEvent) event).getTag();
        if (tag != null && !TYPES.containsKey(new Tag(tag))) node.customTag = tag;
        if (event instanceof ScalarEvent scalar) scanScalar(node, scalar, head);
        else scanCollection(node, (CollectionStartEvent) event);
    }

    private int skipProperties(int from, int limit) {
        int head = from;
        while (true) {
            int next = Splice.skipComments(text, head);
            Matcher property = PROPERTY.matcher(text).region(next, text.length());
            if (next >= limit || !property.lookingAt()) return head;
            head = property.end();
        }
    }

    private void scanScalar(SourceNode node, ScalarEvent scalar, int head) {
        node.kind = SourceNode.Kind.SCALAR;
        node.type = TYPES.getOrDefault(resolveTag(scalar), LiteralType.STRING);
        if (scalar.getTag() != null) tags.put(node, resolveTag(scalar));
        if (scalar.isPlain() && scalar.getValue().isEmpty()) {
            node.start = head;
            node.end = head;
        } else if (isBlock(node)) {
            // The empty lines after a block belong to the layout, unless the value keeps them.
            int last = node.end - 1;
            if (!scalar.getValue().endsWith("\n\n")) while (Character.isWhitespace(text.charAt(last))) last--;
            node.end = Splice.contentEnd(text, last);
        }
    }

    private void scanCollection(SourceNode node, CollectionStartEvent event) {
        boolean list = event.is(Event.ID.SequenceStart);
        node.kind = list ? SourceNode.Kind.LIST : SourceNode.Kind.MAP;
        node.inline = event.isFlow();
        node.end = node.start;
        while (parser.peekEvent() instanceof NodeEvent next) {
            int start = list && !node.inline ? Splice.skipComments(text, node.end) : toOffset(next.getStartMark());
            if (list) scan(add(node, node.nextIndex(), start), node.inline ? start : start + 1);
            else scanEntry(node, start);
            node.end = node.lastChild().end;
        }
        Event close = parser.getEvent();
        if (node.inline) node.end = toOffset(close.getEndMark());
    }

    private void scanEntry(SourceNode map, int start) {
        Event event = parser.peekEvent();
        SourceNode label = new SourceNode(map, "", start);
        scan(label, start);
        SourceNode written = label.alias ? label.inherited.get(0) : label;
        String name = event instanceof ScalarEvent scalar
                ? YamlScalar.key(
                        new ScalarNode(resolveTag(scalar), scalar.getValue(), null, null, scalar.getScalarStyle()))
                : text.substring(written.start, written.end);
        int colon = Splice.skipComments(text, label.end);
        SourceNode entry = add(map, name, start);
        scan(entry, text.startsWith(":", colon) ? colon + 1 : label.end);
        if (name.equals("<<"))
            map.inherited.addAll(entry.kind == SourceNode.Kind.LIST ? entry.children : List.of(entry));
    }

    private static Tag resolveTag(ScalarEvent scalar) {
        String tag = scalar.getTag();
        return tag == null || tag.equals("!")
                ? RESOLVER.resolve(
                        NodeId.scalar, scalar.getValue(), scalar.getImplicit().canOmitTagInPlainScalar())
                : new Tag(tag);
    }

    private int toOffset(Mark mark) {
        lastOffset = text.offsetByCodePoints(lastOffset, mark.getIndex() - lastCodePoint);
        lastCodePoint = mark.getIndex();
        return lastOffset;
    }

    @Override
    int findHeadEnd(SourceNode node) {
        return Objects.requireNonNull(headEnds.get(node));
    }

    @Override
    LiteralType classify(String literal) {
        return classifyPlain(literal);
    }

    static LiteralType classifyPlain(String literal) {
        return literal.equals(literal.strip())
                ? TYPES.getOrDefault(RESOLVER.resolve(NodeId.scalar, literal, true), LiteralType.STRING)
                : LiteralType.STRING;
    }

    @Override
    TextEdit replace(SourceNode node, String value, LiteralType type) {
        Tag tag = tags.get(node);
        TextEdit changed =
                replaceValue(node, isBlock(node) ? spellBlock(node, value, type) : spellLike(node, value, type));
        if (tag == null || TYPES.getOrDefault(tag, type) == type) return changed;
        // The tag would turn the value back into the old type.
        int tagStart = text.lastIndexOf("!!", node.start);
        if (tagStart < node.entryStart) return changed;
        String tagged = text.substring(tagStart, node.start) + changed.content();
        Matcher property = PROPERTY.matcher(tagged);
        return property.find()
                ? new TextEdit(tagStart, node.end, tagged.substring(Splice.skipBlanks(tagged, property.end())))
                : changed;
    }

    private static TextEdit replaceValue(SourceNode node, String literal) {
        return new TextEdit(node.start, node.end, node.start == node.end ? " " + literal : literal);
    }

    private String spellLike(SourceNode old, String value, LiteralType type) {
        if (type != LiteralType.STRING) return value;
        if (text.startsWith("'", old.start) && isPrintable(value))
            return "'" + output.escape(value, (c, i) -> c == '\'' ? "''" : null) + "'";
        if (text.startsWith("\"", old.start)) return output.quote(value);
        return Tag.STR.equals(tags.get(old)) && PLAIN.matcher(value).matches() ? value : spell(value, type);
    }

    /** Keeps the comment in the header of a block, and keeps the block if the new value has several lines. */
    private String spellBlock(SourceNode old, String value, LiteralType type) {
        int headerEnd = Splice.contentEnd(text, old.start);
        String comment = text.substring(old.start, headerEnd).replaceFirst("\\S+", "");
        boolean fits = value.contains("\n")
                && !value.endsWith("\n\n")
                && !Character.isWhitespace(value.charAt(0))
                && isPrintable(value.replace('\n', ' '));
        if (!fits || old.end == headerEnd || old.end == text.length()) return spell(value, type) + comment;
        int firstContent = headerEnd;
        while (firstContent < old.end && Character.isWhitespace(text.charAt(firstContent))) firstContent++;
        String indent = Splice.indent(text, firstContent);
        return (value.endsWith("\n") ? "|" : "|-")
                + comment
                + output.indent("\n" + (value.endsWith("\n") ? value.substring(0, value.length() - 1) : value), indent);
    }

    private static boolean isPrintable(String value) {
        return value.chars().noneMatch(c -> Character.isISOControl(c) || c == 0x2028 || c == 0x2029 || c >= 0xfffe);
    }

    private boolean isBlock(SourceNode node) {
        return node.start < node.end && "|>".indexOf(text.charAt(node.start)) >= 0;
    }

    private String spell(String value, LiteralType type) {
        boolean plain =
                type != LiteralType.STRING || (PLAIN.matcher(value).matches() && classify(value) == LiteralType.STRING);
        return plain ? value : output.quote(value);
    }

    private String spellName(String name) {
        if (Splice.isIndex(name)) return name.substring(1, name.length() - 1);
        return name.matches("[A-Za-z_][A-Za-z0-9_./-]*") && classify(name) == LiteralType.STRING
                ? name
                : output.quote(name);
    }

    @Override
    String insert(String key, String value, LiteralType type) {
        SourceNode holder = findHolder(key);
        if (holder.alias && holder.kind == SourceNode.Kind.LIST)
            throw new NotEditableException(
                    key,
                    "belongs to an alias of " + holder.inherited.get(0).key + " (expected: edit the text of the file)");
        List<String> names = listMissingNames(holder, key);
        String literal = spell(value, type);
        if (holder.alias)
            return replaceValue(
                            holder,
                            "{<<: " + text.substring(holder.start, holder.end) + ", "
                                    + syntax.nest(names, literal).substring(1))
                    .applyTo(text);
        if (holder.parent == null && holder.children.isEmpty()) {
            String lines = spellLines(names, 0, literal, names.get(0).equals("[0]"));
            if (holder.start == holder.end) return Splice.closed(text) + lines;
            if (holder.start == Splice.lineStart(text, holder.start))
                return replaceValue(holder, lines.stripTrailing()).applyTo(text);
        }
        if (holder.kind == SourceNode.Kind.SCALAR) {
            if (holder.start < holder.end || holder.requireParent().inline)
                return replaceValue(holder, syntax.nest(names, literal)).applyTo(text);
            return Splice.insertLines(
                    text,
                    holder.end,
                    spellLines(
                            names, findColumn(holder) + 2, literal, names.get(0).equals("[0]")));
        }
        if (holder.inline) return syntax.append(holder, names, literal);
        return Splice.insertLines(
                text,
                holder.end,
                spellLines(names, findColumn(holder.lastChild()), literal, holder.kind == SourceNode.Kind.LIST));
    }

    private int findColumn(SourceNode node) {
        return node.entryStart - Splice.lineStart(text, node.entryStart);
    }

    private String spellLines(List<String> names, int column, String literal, boolean inList) {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < names.size(); i++) {
            if (i == 0 ? inList : Splice.isIndex(names.get(i))) lines.append("- ");
            else
                lines.append(spellName(names.get(i)))
                        .append(i + 1 == names.size() ? ": " : ":\n" + " ".repeat(2 * i + 2));
        }
        String indent = " ".repeat(column);
        return indent + output.indent(lines.toString(), indent) + literal + "\n";
    }

    @Override
    String remove(SourceNode node) {
        SourceNode top = findOutermost(node, map -> !anchors.containsValue(map) && (!map.inline || syntax.isBare(map)));
        SourceNode holder = top.requireParent();
        if (holder.inline) return syntax.remove(top);
        String empty = holder.kind == SourceNode.Kind.LIST ? "[]" : "{}";
        boolean emptied = holder.children.size() == 1;
        if (!Splice.startsLine(text, top.entryStart)) {
            // The entry shares its line with the dash of a list element.
            if (emptied) return Splice.replace(text, top.entryStart, top.end, empty);
            int next = Splice.lineEnd(text, top.end);
            int sibling = holder.children.get(1).entryStart;
            return Splice.replace(
                    text,
                    top.entryStart,
                    sibling >= next && text.substring(next, sibling).isBlank() ? sibling : top.end,
                    "");
        }
        String changed = removeLines(node, top);
        return emptied && holder.parent != null
                ? Splice.insert(changed, Objects.requireNonNull(headEnds.get(holder)), " " + empty)
                : changed;
    }

    /** Removes a node and the first line of each map up to {@code top}. The comments between these lines stay. */
    private String removeLines(SourceNode node, SourceNode top) {
        SourceNode entry = node;
        while (entry.requireParent().inline) entry = entry.requireParent();
        String changed = Splice.removeLines(text, entry.entryStart, entry.end);
        while (!entry.equals(top)) {
            entry = entry.requireParent();
            changed = Splice.removeLines(changed, entry.entryStart, entry.entryStart);
        }
        return changed;
    }
}
