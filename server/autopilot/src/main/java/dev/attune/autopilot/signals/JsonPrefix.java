package dev.attune.autopilot.signals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Iterator;

/** Writes the start of a JSON value. The whole text can be six times as large as the value, because of escapes. */
final class JsonPrefix {
    private JsonPrefix() {}

    /** Returns at most {@code lengthMax} characters. */
    static String write(JsonNode value, int lengthMax) {
        StringBuilder out = new StringBuilder();
        append(value, out, lengthMax);
        return out.substring(0, Math.min(out.length(), lengthMax));
    }

    private static void append(JsonNode value, StringBuilder out, int lengthMax) {
        if (value.isTextual() && value.asText().length() > lengthMax) {
            out.append(TextNode.valueOf(value.asText().substring(0, lengthMax)));
        } else if (value.isContainerNode()) {
            out.append(value.isObject() ? '{' : '[');
            Iterator<String> names = value.fieldNames();
            for (Iterator<JsonNode> each = value.elements(); each.hasNext() && out.length() < lengthMax; ) {
                if (value.isObject()) {
                    append(TextNode.valueOf(names.next()), out, lengthMax);
                    out.append(':');
                }
                append(each.next(), out, lengthMax);
                if (each.hasNext()) out.append(',');
            }
            out.append(value.isObject() ? '}' : ']');
        } else {
            out.append(value);
        }
    }
}
