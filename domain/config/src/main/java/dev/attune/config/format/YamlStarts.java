package dev.attune.config.format;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;

/** Forwards parser events and records the offsets at which documents start, which the nodes do not provide. */
final class YamlStarts implements Parser {
    // The tree of nodes is built before its keys can be counted.
    private static final int NODES_MAX = 250_000;
    private static final int NODE_BYTES = 120;

    private final Parser parser;
    private final String text;
    // Marks count code points; each search goes on from the last.
    private int codePoints;
    private int offset;
    private int start;
    private int nodes;
    private boolean indirect;
    private int flowDepth;
    private int flowLine;
    private boolean wrapsFlow;
    private final ParseLimits limits;
    private final TreeBudget budget;
    private final DerivedMemoryLimit tags;

    YamlStarts(Parser parser, String text, ParseLimits limits) {
        this.limits = limits;
        this.budget = new TreeBudget(limits);
        this.tags = limits.limit("Expanding the tags", 16);
        this.parser = parser;
        this.text = text;
    }

    /** Returns the offset after the {@code ---} of the document that was read last, or 0 if it has none. */
    int start() {
        return start;
    }

    /** Returns whether an alias or a tag has occurred so far. */
    boolean hasAliasOrTag() {
        return indirect;
    }

    /** Returns whether quotes or brackets have spanned several lines so far. The parser ignores the indentation within them. */
    boolean wrapsFlow() {
        return wrapsFlow;
    }

    /** Returns the offset of the next document, including its {@code ---}. */
    int next() {
        return offset(parser.peekEvent().getStartMark());
    }

    @Override
    public boolean checkEvent(Event.ID choice) {
        return parser.checkEvent(choice);
    }

    @Override
    public Event peekEvent() {
        return parser.peekEvent();
    }

    @Override
    public Event getEvent() {
        Event event = parser.getEvent();
        if (event instanceof NodeEvent && ++nodes > NODES_MAX)
            throw new InvalidDocumentException(
                    event.getStartMark().getLine() + 1,
                    1,
                    "more than " + NODES_MAX + " keys, values, lists and maps in one file");
        if (event instanceof CollectionStartEvent) budget.countContainers(1);
        else if (event instanceof NodeEvent) limits.announce(NODE_BYTES);
        tags.count(measureTag(event));
        indirect |= event instanceof AliasEvent || measureTag(event) > 0;
        trackFlow(event);
        if (event instanceof DocumentStartEvent begins && begins.getExplicit()) start = offset(begins.getEndMark());
        return event;
    }

    private void trackFlow(Event event) {
        if (event instanceof CollectionStartEvent start && start.isFlow() && flowDepth++ == 0)
            flowLine = start.getStartMark().getLine();
        if (event instanceof CollectionEndEvent && flowDepth > 0 && --flowDepth == 0)
            wrapsFlow |= event.getEndMark().getLine() != flowLine;
        if (event instanceof ScalarEvent scalar && (scalar.isSQuoted() || scalar.isDQuoted()))
            wrapsFlow |= event.getEndMark().getLine() != event.getStartMark().getLine();
    }

    /** Returns the length of an event's tag, which includes the prefix from a {@code %TAG} directive. */
    private static int measureTag(Event event) {
        String tag = event instanceof ScalarEvent scalar
                ? scalar.getTag()
                : event instanceof CollectionStartEvent collection ? collection.getTag() : null;
        return tag == null ? 0 : tag.length();
    }

    private int offset(Mark mark) {
        offset = text.offsetByCodePoints(offset, mark.getIndex() - codePoints);
        codePoints = mark.getIndex();
        return offset;
    }
}
