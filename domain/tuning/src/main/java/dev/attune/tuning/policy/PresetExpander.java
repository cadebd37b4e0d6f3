package dev.attune.tuning.policy;

import dev.attune.signals.series.Steps;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/** Replaces the field {@code preset} of a policy with the fields that it stands for. The author's fields take precedence. */
public final class PresetExpander {
    private static final String PRESET = "preset";

    private PresetExpander() {}

    /** Returns the {@code spec} of a tuning policy without a preset. */
    static Fields expand(Fields spec, Steps steps) {
        if (!spec.has(PRESET)) return spec;
        Preset preset = spec.word(PRESET, Preset.values(), null);
        Map<String, Object> fields = preset.expand(spec, steps);
        if (!fields.containsKey("key")) spec.need("key");
        Map<String, Object> written = entries(spec.node());
        written.remove(PRESET);
        preset.parameters.forEach(written::remove);
        Map<String, Object> merged = new LinkedHashMap<>(written);
        fields.forEach((name, value) -> merged.put(name, merge(value, written.get(name))));
        return new Fields(toNode(merged, spec.need(PRESET).getStartMark()));
    }

    /**
     * Returns one policy of a valid policy file as YAML, with its preset expanded.
     *
     * @throws IllegalArgumentException if the file has no policy with this name
     */
    public static String describe(String file, String name, Steps steps) {
        for (Node document : PolicyReader.documents(file)) {
            Fields fields = new Fields(document);
            if (!fields.map("metadata").text("name").equals(name)) continue;
            Map<String, Object> policy = entries(document);
            policy.put("spec", expand(fields.map("spec"), steps).node());
            DumperOptions options = new DumperOptions();
            options.setSplitLines(false);
            StringWriter text = new StringWriter();
            new Yaml(options).serialize(toNode(policy, document.getStartMark()), text);
            return text.toString();
        }
        throw new IllegalArgumentException("policy: " + name + " (expected: one of the file)");
    }

    private static Object merge(Object preset, @Nullable Object written) {
        if (written == null) return preset;
        if (!(preset instanceof Map<?, ?> defaults && written instanceof MappingNode node)) return written;
        Map<Object, Object> merged = new LinkedHashMap<>(defaults);
        // The preset's words describe only its own condition.
        if (entries(node).containsKey("when")) merged.remove("explain");
        merged.putAll(entries(node));
        return merged;
    }

    private static Map<String, Object> entries(Node mapping) {
        // Refuses duplicate and malformed names, which a map would hide.
        Node checked = new Fields(mapping).node();
        Map<String, Object> entries = new LinkedHashMap<>();
        for (NodeTuple tuple : ((MappingNode) checked).getValue())
            entries.put(Fields.text(tuple.getKeyNode()), tuple.getValueNode());
        return entries;
    }

    /** Converts a value. A generated node gets the position of the preset, which an error then shows. */
    private static Node toNode(Object value, Mark mark) {
        if (value instanceof ScalarNode scalar)
            // A copy, because a node that appears twice would be written as an alias.
            return new ScalarNode(
                    scalar.getTag(),
                    scalar.getValue(),
                    scalar.getStartMark(),
                    scalar.getEndMark(),
                    scalar.getScalarStyle());
        if (value instanceof Node node) return node;
        if (value instanceof List<?> list)
            return new SequenceNode(
                    Tag.SEQ, true, list.stream().map(each -> toNode(each, mark)).toList(), mark, mark, FlowStyle.BLOCK);
        if (value instanceof Map<?, ?> map) {
            List<NodeTuple> tuples = new ArrayList<>();
            map.forEach((name, each) -> tuples.add(new NodeTuple(
                    toNode(name, each instanceof Node written ? written.getStartMark() : mark), toNode(each, mark))));
            return new MappingNode(Tag.MAP, true, tuples, mark, mark, FlowStyle.BLOCK);
        }
        String text = value.toString();
        return new ScalarNode(new Resolver().resolve(NodeId.scalar, text, true), text, mark, mark, ScalarStyle.PLAIN);
    }
}
