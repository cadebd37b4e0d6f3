package dev.attune.config.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A YAML value without quotes or a tag that Spring's loader changes, such as {@code no}, {@code 1.10} or {@code 0644}.
 *
 * @param key has {@code []} for each index, so that it is the same when a list grows
 * @param start its offset in the text
 * @param mark the index of its node, which counts code points and includes an anchor
 */
public record PlainScalar(String key, String written, int start, int mark) {
    private static final Pattern ANCHOR = Pattern.compile("&\\S++(?:\\s++|#.*+)*+");
    private static final Pattern OCTAL = Pattern.compile("[-+]?0[0-7_]+");
    private static final Pattern FILE_MODE = Pattern.compile("(?i)mode|perm|mask");
    private static final Pattern COUNTRY_OR_LANGUAGE =
            Pattern.compile("(?i)(?:countr(?:y|ies)|lang(?:uage)?s?|locales?)[-_.]?(?:codes?)?(?:\\[\\d*])?$");
    private static final Pattern VERSION = Pattern.compile("(?i)versions?(?:\\[\\d*])?$");

    /** Returns those of a content, in the order of its text; none if it is not YAML. */
    public static List<PlainScalar> list(Document content) {
        if (content.format() != Format.YAML || content.keys() == null) return List.of();
        List<?> literals = content.literals();
        if (literals != null && literals.stream().noneMatch(each -> each != null && isChanged(each.toString())))
            return List.of();
        return content.derive(Finder.class, Finder::new).found;
    }

    private static boolean isChanged(String written) {
        ScalarNode node = resolve(written);
        return YamlScalar.differsInSpring(node)
                || (node.getTag().equals(Tag.INT) && !YamlScalar.text(node).equals(written));
    }

    private static ScalarNode resolve(String written) {
        return new ScalarNode(
                YamlDocument.TAGS.resolve(NodeId.scalar, written, true), written, null, null, ScalarStyle.PLAIN);
    }

    ScalarNode toNode() {
        return resolve(written);
    }

    /** Returns what identifies this value of this key in every release of a file. It is stored. */
    public String id() {
        return key + "=" + written;
    }

    /** Returns whether the key shows that a value is meant as a string, although YAML would change it. */
    public static boolean isMeantAsText(String key, String value) {
        if (value.equalsIgnoreCase("no"))
            return COUNTRY_OR_LANGUAGE.matcher(key).find();
        return VERSION.matcher(key).find() && resolve(value).getTag().equals(Tag.FLOAT) && isChanged(value);
    }

    /** Returns how YAML reads the value, if its author probably meant a string. The result does not quote it, because it may be a password. */
    public Optional<String> findMisreading() {
        if (isMeantAsText(key, written))
            return Optional.of(written.equalsIgnoreCase("no") ? "the boolean false" : "a number, so it loses digits");
        if (written.contains(":")) return Optional.of("a number in base 60");
        return OCTAL.matcher(written).matches() && !FILE_MODE.matcher(key).find()
                ? Optional.of("an octal number, because of its leading zero")
                : Optional.empty();
    }

    /** Visits each node once, where it is written. */
    private static final class Finder {
        final List<PlainScalar> found = new ArrayList<>();
        private final Set<Node> anchored = Collections.newSetFromMap(new IdentityHashMap<>());
        private final String text;
        private final DerivedMemoryLimit memory;
        // Marks count code points, so each conversion continues from the last.
        private int codePoints;
        private int offset;

        Finder(Document content) {
            text = content.text();
            memory = content.limits().limit("Locating the values", 4);
            for (YamlDocument.Root each : YamlDocument.read(text, content.limits()))
                if (each.node() != null) visit(each.node(), "");
        }

        private void visit(Node node, String key) {
            if (node.getAnchor() != null && !anchored.add(node)) return;
            if (node instanceof SequenceNode list) {
                for (Node each : list.getValue()) visit(each, key + "[]");
            } else if (node instanceof MappingNode map) {
                for (NodeTuple each : map.getValue())
                    if (each.getKeyNode() instanceof ScalarNode name)
                        visit(each.getValueNode(), key.isEmpty() ? name.getValue() : key + "." + name.getValue());
            } else if (node instanceof ScalarNode scalar
                    && !YamlScalar.isString(scalar)
                    && isChanged(scalar.getValue())) {
                add(scalar, key);
            }
        }

        private void add(ScalarNode scalar, String key) {
            int index = Objects.requireNonNull(scalar.getStartMark()).getIndex();
            // An alias leads back to a value that was found before, or to a key.
            if (index <= codePoints) return;
            offset = text.offsetByCodePoints(offset, index - codePoints);
            codePoints = index;
            Matcher anchor = ANCHOR.matcher(text).region(offset, text.length());
            int start = anchor.lookingAt() ? anchor.end() : offset;
            if (!text.startsWith(scalar.getValue(), start)) return;
            memory.count(100L + key.length());
            found.add(new PlainScalar(key, scalar.getValue(), start, index));
        }
    }
}
