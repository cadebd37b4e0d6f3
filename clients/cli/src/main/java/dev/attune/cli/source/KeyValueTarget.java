package dev.attune.cli.source;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import dev.attune.cli.output.CliJson;
import dev.attune.config.edit.PropertiesEditor;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.model.Bytes;
import dev.attune.model.config.KeyPath;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes imported keys in the format that a file name indicates.
 *
 * @param prefix selects the keys, and is removed from their names
 */
public record KeyValueTarget(String fileName, String prefix) {
    /** Returns the content with one string for each name. */
    public Bytes writeVariables(Map<String, String> variables) {
        return writeFlat(select(variables));
    }

    /** Returns the content with the maps, lists and types of a document. */
    Bytes write(Document source) {
        Map<String, String> all = Objects.requireNonNull(source.keys());
        Map<String, String> keys = select(all);
        if (Format.of(fileName) == Format.PROPERTIES) return writeFlat(keys);
        if (source.format() == Format.PROPERTIES || source.format() == Format.XML) {
            Bytes nested = writeTree(Documents.tree("a.properties", writeProperties(keys)));
            // Some keys cannot be nested, such as a.b and a.
            return readBack(nested).equals(keys) ? nested : writeFlat(keys);
        }
        ObjectNode selected = CliJson.object();
        JsonNode tree = copy(source.tree(), "", all, selected);
        Bytes content = writeTree(prefix.isEmpty() ? tree : selected);
        Set<String> written =
                readBack(content).keySet().stream().map(KeyPath::plain).collect(Collectors.toSet());
        for (String key : keys.keySet())
            if (!written.contains(KeyPath.plain(key)))
                throw new IllegalArgumentException(
                        key + " cannot be written to " + fileName + " (expected: a file of the source's format)");
        return content;
    }

    private Map<String, String> select(Map<String, String> all) {
        var keys = new LinkedHashMap<String, String>();
        all.forEach((key, value) -> {
            if (isSelected(key)) keys.put(key.substring(prefix.length()), value);
        });
        if (keys.isEmpty())
            throw new IllegalArgumentException(
                    "no keys" + (prefix.isEmpty() ? "" : " start with '" + prefix + "'") + " (expected: at least one)");
        return keys;
    }

    private boolean isSelected(String key) {
        return key.startsWith(prefix) && key.length() > prefix.length();
    }

    /** Copies a tree with the digits that its keys have, as in 1.10, and adds its outermost selected nodes to a map. */
    private JsonNode copy(JsonNode node, String key, Map<String, String> values, ObjectNode selected) {
        ObjectNode below = isSelected(key) ? CliJson.object() : selected;
        JsonNode copy = node;
        if (node.isObject()) {
            ObjectNode map = CliJson.object();
            for (var each : node.properties()) {
                String name = each.getKey();
                map.set(
                        name,
                        copy(each.getValue(), key.isEmpty() ? name : KeyPath.join(List.of(key, name)), values, below));
            }
            copy = map;
        } else if (node.isArray()) {
            ArrayNode list = CliJson.array();
            for (JsonNode each : node) list.add(copy(each, key + "[" + list.size() + "]", values, below));
            copy = list;
        } else if (node.isNumber() && values.getOrDefault(key, "").matches("[-+.eE0-9]+")) {
            copy = new DecimalNode(new BigDecimal(values.get(key)));
        }
        if (isSelected(key)) selected.set(key.substring(prefix.length()), copy);
        return copy;
    }

    private Map<String, String> readBack(Bytes content) {
        return Documents.findKeys(fileName, Format.of(fileName), content, ParseLimits.DEFAULT)
                .orElse(Map.of());
    }

    private Bytes writeFlat(Map<String, String> keys) {
        if (Format.of(fileName) == Format.PROPERTIES) return writeProperties(keys);
        ObjectNode map = CliJson.object();
        keys.forEach(map::put);
        return writeTree(map);
    }

    private static Bytes writeProperties(Map<String, String> keys) {
        var text = new StringBuilder();
        keys.forEach((key, value) -> text.append(PropertiesEditor.formatLine(key, value)));
        return Bytes.utf8(text.toString());
    }

    private Bytes writeTree(JsonNode tree) {
        try {
            return Bytes.utf8(
                    switch (Format.of(fileName)) {
                        case JSON -> CliJson.pretty(tree) + "\n";
                        case TOML -> new TomlMapper().writeValueAsString(tree);
                        case YAML ->
                            YAMLMapper.builder(YAMLFactory.builder()
                                            .stringQuotingChecker(new NameQuoting())
                                            .build())
                                    .disable(
                                            YAMLGenerator.Feature.WRITE_DOC_START_MARKER,
                                            YAMLGenerator.Feature.SPLIT_LINES)
                                    .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
                                    .build()
                                    .writeValueAsString(tree);
                        default ->
                            throw new IllegalArgumentException(
                                    "keys cannot be written to " + fileName
                                            + " (expected: .properties, .yaml, .json or .toml; attune put stores a file as it is)");
                    });
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(fileName + ": " + e.getOriginalMessage(), e);
        }
    }

    /** The default leaves names such as {@code <<} unquoted, which changes their meaning. */
    private static final class NameQuoting extends StringQuotingChecker.Default {
        @Override
        public boolean needToQuoteName(String name) {
            return super.needToQuoteName(name) || !name.matches("\\p{L}[\\p{L}\\w.-]*");
        }
    }
}
