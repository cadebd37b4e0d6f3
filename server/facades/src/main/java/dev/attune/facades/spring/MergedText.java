package dev.attune.facades.spring;

import dev.attune.config.format.Documents;
import dev.attune.config.format.WrittenNode.Kind;
import dev.attune.config.record.JsonFactories;
import dev.attune.config.resolve.ExpansionLimit;
import dev.attune.http.Json;
import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.PackedKeys;
import dev.attune.model.config.Placeholders;
import dev.attune.services.base.memory.NodeLimits;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.BigIntegerNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.StringNode;

/** Merges an application's property sources, by precedence, into one file. */
final class MergedText {
    private static final ObjectMapper MAPPER = JsonFactories.mapper().build();
    private static final Pattern BOOLEAN = Pattern.compile("(?i)true|false");
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]+");
    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]{1,100}(\\.[0-9]{1,100})?([eE][-+]?[0-9]{1,3})?");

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

    static String json(Map<String, String> keys, List<PropertySources.Source> sources) {
        return Json.write(nest(keys, sources, false)).toUtf8();
    }

    static String yaml(Map<String, String> keys, List<PropertySources.Source> sources) {
        JsonNode tree = nest(keys, sources, true);
        ExpansionLimit.forResolvedValues(NodeLimits.parsing()).countText(measureIndentation(tree, 0));
        DumperOptions options = new DumperOptions();
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        options.setSplitLines(false);
        return new Yaml(options).dumpAsMap(MAPPER.convertValue(tree, Map.class));
    }

    private static long measureIndentation(JsonNode node, int indent) {
        long spaces = node.isString() ? indent * node.asString().lines().skip(1).count() : 0;
        for (JsonNode each : node) spaces += indent + measureIndentation(each, indent + 2);
        return spaces;
    }

    private static JsonNode nest(Map<String, String> keys, List<PropertySources.Source> sources, boolean yaml) {
        ExpansionLimit.forResolvedValues(NodeLimits.parsing()).countText(PackedKeys.countCharacters(keys));
        Map<String, Kind> kinds = new HashMap<>();
        for (PropertySources.Source source : sources) {
            Map<String, Kind> own = source.kinds().get();
            for (String key : source.keys().keySet()) kinds.putIfAbsent(key, own.getOrDefault(key, Kind.STRING));
        }
        return Documents.nest(
                keys, (key, value) -> toNode(value, kinds.getOrDefault(key, Kind.STRING), yaml), NodeLimits.parsing());
    }

    /** A decimal that has kept its spelling, such as {@code 1.10}, is a string in JSON, whose readers would drop the zero. */
    private static JsonNode toNode(String value, Kind kind, boolean yaml) {
        if (kind == Kind.BOOLEAN && BOOLEAN.matcher(value).matches())
            return BooleanNode.valueOf(Boolean.parseBoolean(value));
        if (kind != Kind.NUMBER || !NUMBER.matcher(value).matches()) return StringNode.valueOf(value);
        if (WHOLE.matcher(value).matches()) return BigIntegerNode.valueOf(new BigInteger(value));
        double number = Double.parseDouble(value);
        if (Double.toString(number).equals(value)) return DoubleNode.valueOf(number);
        return yaml ? DecimalNode.valueOf(new BigDecimal(value)) : StringNode.valueOf(value);
    }
}
