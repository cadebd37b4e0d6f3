package dev.attune.cli.agent;

import dev.attune.config.format.Document;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.resolve.Layer;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.Placeholders;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Merges and resolves the keys of an instance's files. Unlike the SDK, it never takes a placeholder from the environment:
 * the agent's variables include its token, and the result would differ from the server's preview.
 */
final class ResolvedKeys {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{[^#}]*#([^:}]+)");

    private final List<FileContent> files;

    /** @param files highest precedence first */
    ResolvedKeys(List<FileContent> files) {
        this.files = files;
    }

    Map<String, String> values() {
        return resolve(FileLayer::replaced);
    }

    /** Returns the values with a mask for each secret. Output that differs with these values contains a secret. */
    Map<String, String> maskedValues() {
        return resolve(layer -> {
            Map<String, String> masked = new HashMap<>(layer.replaced());
            masked.replaceAll((piece, text) -> hasSecret(layer, text) ? SecretSyntax.MASK : text);
            return masked;
        });
    }

    /** Returns whether one of a layer's replacements is a secret, or is a referenced value with a secret. */
    static boolean hasSecret(FileLayer layer, String replacement) {
        return layer.replaced().entrySet().stream()
                .anyMatch(each -> each.getKey().startsWith(SecretSyntax.ENCRYPTED_START)
                        && !each.getValue().isEmpty()
                        && replacement.contains(each.getValue()));
    }

    /** Returns these keys, and those that their placeholders name. */
    Set<String> addDependencies(Set<String> keys) {
        Map<String, String> merged = merge(FileLayer::replaced);
        Set<String> all = new HashSet<>(keys);
        Placeholders placeholders = new Placeholders(name -> {
            all.add(name);
            return merged.get(name);
        });
        for (String key : keys) placeholders.resolve(merged.getOrDefault(key, ""));
        return all;
    }

    /** Returns the keys that a file's references to other files name. The node has replaced these. */
    static List<String> listReferencedKeys(FileContent file) {
        return file.layers().stream()
                .flatMap(layer -> layer.replaced().keySet().stream())
                .flatMap(piece -> REFERENCE.matcher(piece).results())
                .map(found -> found.group(1))
                .toList();
    }

    private Map<String, String> resolve(Function<FileLayer, Map<String, String>> replacements) {
        Map<String, String> merged = merge(replacements);
        Placeholders placeholders = new Placeholders(merged::get);
        Map<String, String> resolved = new LinkedHashMap<>(merged);
        resolved.replaceAll((key, value) -> placeholders.resolve(value).text());
        return resolved;
    }

    private Map<String, String> merge(Function<FileLayer, Map<String, String>> replacements) {
        MergedKeys merged = new MergedKeys();
        for (FileContent file : files) {
            Map<String, String> keys = file.keys();
            if (keys != null && file.layers().isEmpty()) {
                // The node has resolved them already.
                Map<String, String> literal = new LinkedHashMap<>(keys);
                literal.replaceAll((key, value) -> Placeholders.ofText(value));
                merged.add(literal);
            }
            for (FileLayer layer : file.layers()) {
                Map<String, String> own = layer.keys();
                if (own != null)
                    merged.add(Layer.of(layer.file(), layer.release(), own, replacements.apply(layer), layer.fixed())
                            .keys());
            }
        }
        return merged.keys();
    }

    /** Returns the files and their imports, highest precedence first. */
    List<Document> parse() {
        return files.stream()
                .flatMap(file -> file.layers().stream())
                .filter(layer -> layer.keys() != null)
                .map(layer -> Document.of(layer, ParseLimits.DEFAULT))
                .toList();
    }
}
