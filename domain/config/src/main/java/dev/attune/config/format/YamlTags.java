package dev.attune.config.format;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Finds the tags that Spring Boot's loader refuses. Attune's reader drops them, so {@code password: !Winter} would be an empty value.
 * So would {@code password: &Winter}, so it also finds an anchor that has neither a value nor an alias.
 */
public final class YamlTags {
    private static final Resolver RESOLVER = new Resolver();
    private static final String NON_SPECIFIC = "!";

    private YamlTags() {}

    /** A tag that is unknown or does not fit its value. It is not repeated, because it may be a password. */
    public record InvalidTag(TextPosition position, boolean isAnchor) {
        public InvalidDocumentException toFailure() {
            if (isAnchor)
                return position.invalid(
                        "& starts a YAML anchor, so this value is empty (expected: the value in quotes)");
            return position.invalid("! starts a YAML tag, and this one is unknown or does not fit its value"
                    + " (expected: the value in quotes, or the format text for a file with custom tags)");
        }
    }

    /** Returns the first invalid tag of a YAML content, or else its first useless anchor. */
    public static Optional<InvalidTag> findInvalid(Document content) {
        String text = content.text();
        if (content.format() != Format.YAML || content.keys() == null || !(text.contains("!") || text.contains("&")))
            return Optional.empty();
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        Parser parser = new ParserImpl(new YamlText(text), options);
        Map<String, InvalidTag> emptyAnchors = new LinkedHashMap<>();
        while (!parser.checkEvent(Event.ID.StreamEnd)) {
            Event event = parser.getEvent();
            if (event instanceof AliasEvent alias) emptyAnchors.remove(alias.getAnchor());
            if (event instanceof ScalarEvent scalar
                    && scalar.getAnchor() != null
                    && scalar.isPlain()
                    && scalar.getValue().isEmpty())
                emptyAnchors.put(scalar.getAnchor(), new InvalidTag(locate(event), true));
            if (isValid(event)) continue;
            return Optional.of(new InvalidTag(locate(event), false));
        }
        return emptyAnchors.values().stream().findFirst();
    }

    private static TextPosition locate(Event event) {
        Mark at = event.getStartMark();
        return new TextPosition(at.getLine() + 1, at.getColumn() + 1);
    }

    private static boolean isValid(Event event) {
        if (event instanceof ScalarEvent scalar)
            return isImplied(scalar.getTag()) || fits(new Tag(scalar.getTag().strip()), scalar.getValue());
        if (!(event instanceof CollectionStartEvent collection) || isImplied(collection.getTag())) return true;
        Set<Tag> known =
                event.is(Event.ID.MappingStart) ? Set.of(Tag.MAP, Tag.SET) : Set.of(Tag.SEQ, Tag.OMAP, Tag.PAIRS);
        return known.contains(new Tag(collection.getTag().strip()));
    }

    private static boolean isImplied(@Nullable String tag) {
        return tag == null || tag.equals(NON_SPECIFIC);
    }

    private static boolean fits(Tag tag, String value) {
        Tag implied = RESOLVER.resolve(NodeId.scalar, value, true);
        return tag.equals(implied)
                || Set.of(Tag.STR, Tag.NULL, Tag.BINARY).contains(tag)
                || (tag.equals(Tag.FLOAT) && implied.equals(Tag.INT));
    }
}
