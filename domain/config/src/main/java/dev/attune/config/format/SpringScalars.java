package dev.attune.config.format;

import dev.attune.config.format.WrittenNode.Kind;
import dev.attune.model.Bytes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Gives Spring applications the YAML values of Spring's own loader: {@code false} for {@code no}, and {@code 1.1} for {@code 1.10}. Attune's keys
 * keep these spellings, and so do the values that earlier versions have stored.
 *
 * <p>The text that a node delivers tells the two apart. A value with a tag, as in {@code !!bool no}, is read as Spring reads it, by the starters of
 * all versions. One without a tag keeps its spelling. Tags do not change the keys.
 */
public final class SpringScalars {
    private SpringScalars() {}

    /** Returns the values of a content that Spring's loader reads otherwise than Attune's keys have them. */
    public static List<PlainScalar> list(Document content) {
        return PlainScalar.list(content).stream()
                .filter(each -> YamlScalar.differsInSpring(each.toNode()))
                .toList();
    }

    /** Returns the text to deliver, in which only the values with these {@link PlainScalar#id ids} keep their spelling. */
    public static Bytes tag(Document content, Set<String> kept) {
        return replace(content, each -> {
            if (kept.contains(each.id())) return each.written();
            return (each.toNode().getTag().equals(Tag.BOOL) ? "!!bool " : "!!float ") + each.written();
        });
    }

    /** Returns the content with Spring's values in place of the spellings, so that all readers get the same. */
    public static Bytes convert(Document content) {
        return replace(content, each -> YamlScalar.readAsSpring(each.toNode()));
    }

    private static Bytes replace(Document content, Function<PlainScalar, String> replacement) {
        List<PlainScalar> scalars = list(content);
        if (scalars.isEmpty()) return content.bytes();
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (PlainScalar each : scalars) {
            text.append(content.text(), copied, each.start()).append(replacement.apply(each));
            copied = each.start() + each.written().length();
        }
        return Documents.read(content.bytes())
                .encoded(text.append(content.text().substring(copied)).toString());
    }

    /**
     * Returns the documents of a delivered text as Spring Cloud Config's clients get them.
     *
     * @param verbatimBooleans whether booleans keep their spelling, with or without a tag
     */
    public static List<Part> read(Document delivered, boolean verbatimBooleans) {
        String text = delivered.text();
        if (delivered.format() != Format.YAML || delivered.keys() == null || !text.contains("!!float"))
            return verbatimBooleans ? delivered.documents() : delivered.normalizeBooleans();
        Set<Integer> untagged = list(delivered).stream().map(PlainScalar::mark).collect(Collectors.toSet());
        return flatten(delivered, scalar -> {
            if (scalar.getTag().equals(Tag.FLOAT)
                    && !untagged.contains(scalar.getStartMark().getIndex())) return YamlScalar.readAsSpring(scalar);
            return verbatimBooleans ? YamlScalar.text(scalar) : YamlScalar.normalize(scalar);
        });
    }

    /** Returns for each document the kinds of its numbers and booleans, by key. */
    public static List<Map<String, Kind>> listKinds(Document content) {
        if (content.keys() == null) return List.of();
        if (content.format() == Format.YAML)
            return flatten(content, SpringScalars::nameKind).stream()
                    .map(part -> part.keys().entrySet().stream()
                            .filter(each -> !each.getValue().isEmpty())
                            .collect(Collectors.toMap(Map.Entry::getKey, each -> Kind.valueOf(each.getValue()))))
                    .toList();
        Map<String, Kind> kinds = new LinkedHashMap<>();
        WrittenNode.listRoots(content).forEach(root -> addKinds(root, kinds));
        return Collections.nCopies(content.documents().size(), kinds);
    }

    private static String nameKind(ScalarNode scalar) {
        Tag tag = scalar.getTag();
        if (tag.equals(Tag.BOOL)) return Kind.BOOLEAN.name();
        return tag.equals(Tag.INT) || tag.equals(Tag.FLOAT) ? Kind.NUMBER.name() : "";
    }

    private static void addKinds(WrittenNode node, Map<String, Kind> kinds) {
        if (node.kind() == Kind.NUMBER || node.kind() == Kind.BOOLEAN) kinds.put(node.key(), node.kind());
        node.members().values().forEach(each -> addKinds(each, kinds));
    }

    private static List<Part> flatten(Document content, Function<ScalarNode, String> spelling) {
        return YamlDocument.flatten(
                        YamlDocument.read(content.text(), content.limits()),
                        spelling,
                        new FlatKeys.Size(content.limits()))
                .parts();
    }
}
