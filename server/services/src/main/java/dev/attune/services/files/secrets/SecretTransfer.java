package dev.attune.services.files.secrets;

import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A content from another environment, from which the values of its secrets are left out. Such a secret keeps the value that the target has, and
 * is empty otherwise. This reveals nothing, so it needs no permission.
 *
 * @param unset the encrypted empty values, by the names of their secrets
 * @param copied the names of the secrets that are still those of the other environment, for {@link Secrets#reencryptFrom}
 */
public record SecretTransfer(Bytes content, Map<String, String> unset, List<String> copied) {
    /**
     * Prepares a content for a file.
     *
     * @param current the content that the file has now; empty for a new file
     * @param copies selects the encrypted values that the caller has asked to copy
     */
    public static SecretTransfer plan(
            Secrets secrets, Coordinate file, Format format, Bytes content, Bytes current, Predicate<String> copies) {
        if (!SecretSyntax.mayHaveEncrypted(content)) return new SecretTransfer(content, Map.of(), List.of());
        Map<String, String> names = nameSecrets(file, format, content);
        Set<String> present = new HashSet<>(Secrets.tokens(TextFile.shown(current)));
        Map<String, String> own = new HashMap<>();
        Set<String> ambiguous = new HashSet<>();
        ProfileKeys.read(file.file(), format, current, NodeLimits.parsing())
                .ifPresentOrElse(
                        own::putAll,
                        () -> visitLines(file, current, (name, value) -> {
                            if (!own.computeIfAbsent(name, absent -> value).equals(value)) ambiguous.add(name);
                        }));
        // In a list, a public value at the same position belongs to another element.
        own.entrySet()
                .removeIf(each -> each.getValue().isEmpty()
                        || (each.getKey().contains("[")
                                && Secrets.tokens(each.getValue()).isEmpty()));
        Map<String, String> unset = new TreeMap<>();
        Set<String> copied = new TreeSet<>();
        UnaryOperator<String> transfer = value -> {
            List<String> foreign = Secrets.tokens(value).stream()
                    .filter(each -> !present.contains(each) && secrets.isForeign(file, each))
                    .toList();
            if (foreign.isEmpty()) return value;
            String name = names.getOrDefault(foreign.getFirst(), file.file());
            if (foreign.stream().allMatch(copies)) {
                copied.add(name);
                return value;
            }
            if (ambiguous.contains(name))
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Several secrets have the name " + name
                                + ", so their values cannot be kept (expected: edit the file)");
            return own.containsKey(name)
                    ? own.get(name)
                    : unset.computeIfAbsent(name, absent -> secrets.sealed(file, ""));
        };
        Bytes values = KeyEdits.mapped(
                Document.storedOrBinary(file.file(), format, content, NodeLimits.parsing()),
                (key, value) -> transfer.apply(value));
        // This finds the secrets of comments, and of a file without keys.
        Bytes result = Secrets.rewrite(values, Secrets.ADJACENT, each -> transfer.apply(each.group()));
        return new SecretTransfer(result, unset, List.copyOf(copied));
    }

    /** Visits the secrets of a content without keys. Each is named by the text before it on its line, or else after the file. */
    private static void visitLines(Coordinate file, Bytes content, BiConsumer<String, String> visitor) {
        for (String line : TextFile.shown(content).lines().toList())
            Secrets.ADJACENT.matcher(line).results().forEach(value -> {
                String before = line.substring(0, value.start())
                        .replaceAll("[\\s\"'=:]++$", "")
                        .strip();
                visitor.accept(before.isEmpty() ? file.file() : before, value.group());
            });
    }

    /** Returns the name of each encrypted value: its key, the text before it on its line, or the name of the file. */
    static Map<String, String> nameSecrets(Coordinate file, Format format, Bytes content) {
        Map<String, String> names = new LinkedHashMap<>();
        if (!SecretSyntax.mayHaveEncrypted(content)) return names;
        ProfileKeys.read(file.file(), format, content, NodeLimits.parsing())
                .ifPresentOrElse(
                        keys -> keys.forEach((key, value) ->
                                Secrets.tokens(value).forEach(secret -> names.putIfAbsent(secret, key))),
                        () -> visitLines(
                                file,
                                content,
                                (name, value) -> Secrets.tokens(value).forEach(secret -> names.put(secret, name))));
        return names;
    }

    /** Returns a warning that names the empty secrets, if there are any. */
    public Optional<String> describeUnset() {
        return unset.isEmpty()
                ? Optional.empty()
                : Optional.of("secrets without a value, which programs do not get until you set them: "
                        + String.join(", ", unset.keySet()));
    }
}
