package dev.attune.config.format;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.toml.TomlFactory;
import java.io.IOException;
import java.util.Map;

/** TOML 1.1. Dates keep their spelling; repeated keys and tables are refused by the parser. */
final class TomlDocument {
    private static final int DIGITS_MAX = 1000;

    private static final TomlFactory FACTORY = TomlFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Documents.DEPTH_MAX)
                    .maxNumberLength(DIGITS_MAX)
                    .maxNameLength(1024)
                    .build())
            .build();

    private static final ObjectMapper MAPPER =
            new ObjectMapper(FACTORY).enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private TomlDocument() {}

    static Map<String, String> keys(String text, ParseLimits limits) {
        FlatKeys keys = new FlatKeys(limits);
        TomlRewriter rewritten = new TomlRewriter(text);
        try (JsonParser parser = FACTORY.createParser(rewritten.text(limits))) {
            JsonToken first = parser.nextToken();
            if (first != null) JsonDocument.collect(parser, first, keys);
        } catch (JsonProcessingException e) {
            throw invalid(e, rewritten);
        } catch (IOException e) {
            throw new IllegalStateException("a string cannot fail to be read", e);
        }
        return keys.toMap();
    }

    /** Parses the text into a JSON tree. */
    static JsonNode tree(String text, ParseLimits limits) {

        TomlRewriter rewritten = new TomlRewriter(text);
        try {
            return restoreIntegers(MAPPER.readTree(rewritten.text(limits)));
        } catch (JsonProcessingException e) {
            throw invalid(e, rewritten);
        }
    }

    /** Converts numbers without a fraction, such as {@code 10.0}, to integers. */
    private static JsonNode restoreIntegers(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(each -> each.setValue(restoreIntegers(each.getValue())));
        } else if (node instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) list.set(i, restoreIntegers(list.get(i)));
        } else if (node.isBigDecimal()) {
            int scale = node.decimalValue().scale();
            // A few characters can stand for more digits than there is memory.
            if (scale <= 0 && scale > -DIGITS_MAX) return JsonNodeFactory.instance.numberNode(node.bigIntegerValue());
        }
        return node;
    }

    private static InvalidDocumentException invalid(JsonProcessingException e, TomlRewriter rewritten) {
        JsonLocation at = e.getLocation();
        int line = at == null ? 0 : Math.max(0, at.getLineNr());
        int column = at == null ? 0 : Math.max(0, at.getColumnNr());
        TextPosition place = rewritten.written(new TextPosition(line, column));
        return place.invalid(JsonDocument.firstLine(e.getOriginalMessage()));
    }
}
