package dev.attune.facades.spring;

import com.fasterxml.jackson.databind.JsonNode;
import dev.attune.config.format.Document;
import dev.attune.config.resolve.ExpansionLimit;
import dev.attune.facades.PropertiesText;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.PackedKeys;
import dev.attune.model.config.Placeholders;
import dev.attune.services.memory.NodeLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Merges an application's property sources, by precedence, into one file. */
final class MergedText {
    private static final String PLAIN = "[A-Za-z_][A-Za-z0-9_./-]*|-?(0|[1-9][0-9]*)(\\.[0-9]+)?";
    private static final String WORD_WITH_A_MEANING = "(?i)null|y|n|yes|no|on|off";

    private MergedText() {}

    /** @param resolved whether to resolve placeholders from the sources */
    static Map<String, String> keys(List<PropertySources.Source> sources, boolean resolved) {
        MergedKeys merged = new MergedKeys();
        for (PropertySources.Source each : sources) merged.add(each.keys());
        Map<String, String> keys = merged.keys();
        if (!resolved) return keys;
        Placeholders placeholders = new Placeholders(keys::get)
                .reportMemoryTo(ExpansionLimit.forResolvedValues(NodeLimits.parsing())::count);
        Map<String, String> values = new LinkedHashMap<>();
        keys.forEach((key, value) -> values.put(key, placeholders.resolve(value).text()));
        return values;
    }

    /** Returns one line for each key, sorted by name. */
    static String properties(Map<String, String> keys) {
        ExpansionLimit.forResolvedValues(NodeLimits.parsing()).countText(PackedKeys.countCharacters(keys));
        StringBuilder text = new StringBuilder();
        new TreeMap<>(keys)
                .forEach((key, value) -> text.append(text.isEmpty() ? "" : "\n")
                        .append(key)
                        .append(": ")
                        .append(value));
        return text.toString();
    }

    static String json(Map<String, String> keys) {
        return Json.write(tree(keys)).toUtf8();
    }

    static String yaml(Map<String, String> keys) {
        StringBuilder text = new StringBuilder();
        if (keys.isEmpty()) return "{}\n";
        JsonNode tree = tree(keys);
        ExpansionLimit.forResolvedValues(NodeLimits.parsing()).countText(measureIndentation(tree, 0));
        write(text, tree, "");
        return text.toString();
    }

    private static long measureIndentation(JsonNode node, int indent) {
        long spaces = 0;
        for (JsonNode each : node) spaces += indent + measureIndentation(each, indent + 2);
        return spaces;
    }

    private static JsonNode tree(Map<String, String> keys) {
        return Document.stored("merged.properties", Bytes.utf8(PropertiesText.of(keys)), NodeLimits.parsing())
                .tree();
    }

    private static void write(StringBuilder text, JsonNode node, String indent) {
        if (node.isObject())
            node.properties().forEach(each -> {
                text.append(indent).append(scalar(each.getKey())).append(':');
                below(text, each.getValue(), indent);
            });
        else
            for (JsonNode each : node) {
                text.append(indent).append('-');
                below(text, each, indent);
            }
    }

    private static void below(StringBuilder text, JsonNode node, String indent) {
        if (node.isValueNode()) {
            text.append(' ').append(scalar(node.asText())).append('\n');
            return;
        }
        text.append('\n');
        write(text, node, indent + "  ");
    }

    /** Quotes a string as JSON if necessary, which is also valid YAML. */
    private static String scalar(String value) {
        boolean plain = value.matches(PLAIN) && !value.matches(WORD_WITH_A_MEANING);
        return plain ? value : Json.write(value).toUtf8();
    }
}
