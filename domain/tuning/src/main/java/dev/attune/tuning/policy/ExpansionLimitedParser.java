package dev.attune.tuning.policy;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;

/** A YAML parser that limits the text that aliases and {@code %TAG} prefixes repeat. Not thread-safe. */
final class ExpansionLimitedParser implements Parser {
    private static final int LENGTH_MAX = 4 * PolicyReader.LENGTH_MAX;

    private final Parser parser;
    private final Map<String, Integer> anchoredLengths = new TreeMap<>();
    private int length;

    ExpansionLimitedParser(Parser parser) {
        this.parser = parser;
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
        if (event instanceof ScalarEvent scalar) {
            int own = scalar.getValue().length()
                    + Objects.toString(scalar.getTag(), "").length();
            if (scalar.getAnchor() != null) anchoredLengths.put(scalar.getAnchor(), own);
            length += own;
        } else if (event instanceof CollectionStartEvent collection) {
            length += Objects.toString(collection.getTag(), "").length();
        } else if (event instanceof AliasEvent alias) {
            length += anchoredLengths.getOrDefault(alias.getAnchor(), 0);
        }
        if (length > LENGTH_MAX)
            throw new PolicyException(
                    event.getStartMark().getLine() + 1,
                    event.getStartMark().getColumn() + 1,
                    "policy: too long with aliases and tags expanded (expected: <= " + LENGTH_MAX + " characters)");
        return event;
    }
}
