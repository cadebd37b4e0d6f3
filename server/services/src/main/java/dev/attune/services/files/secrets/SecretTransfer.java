package dev.attune.services.files.secrets;

import dev.attune.config.diff.ProfileKeys;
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
import java.util.function.Predicate;

/**
 * A content from another environment, from which the values of its secrets are left out. Such a secret keeps the value that the target has, and
 * is empty otherwise. This decrypts nothing, so it needs no permission.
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
        nameSecrets(file, format, current).forEach((secret, name) -> {
            if (own.put(name, secret) != null) ambiguous.add(name);
        });
        Map<String, String> unset = new TreeMap<>();
        Set<String> copied = new TreeSet<>();
        Bytes result = secrets.replaceForeign(file, content, secret -> {
            String name = names.getOrDefault(secret, file.file());
            if (present.contains(secret)) return secret;
            if (copies.test(secret)) {
                copied.add(name);
                return secret;
            }
            if (ambiguous.contains(name))
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Several secrets have the name " + name
                                + ", so their values cannot be kept (expected: edit the file)");
            return own.containsKey(name)
                    ? own.get(name)
                    : unset.computeIfAbsent(name, absent -> secrets.sealed(file, ""));
        });
        return new SecretTransfer(result, unset, List.copyOf(copied));
    }

    /** Returns the name of each encrypted value: its key, the text before it on its line, or the name of the file. */
    static Map<String, String> nameSecrets(Coordinate file, Format format, Bytes content) {
        Map<String, String> names = new LinkedHashMap<>();
        if (!SecretSyntax.mayHaveEncrypted(content)) return names;
        ProfileKeys.read(file.file(), format, content, NodeLimits.parsing())
                .ifPresentOrElse(
                        keys -> keys.forEach((key, value) ->
                                Secrets.tokens(value).forEach(secret -> names.putIfAbsent(secret, key))),
                        () -> TextFile.shown(content)
                                .lines()
                                .forEach(line -> Secrets.tokens(line).forEach(secret -> {
                                    String before = line.substring(0, line.indexOf(secret))
                                            .replaceAll("[\\s\"'=:]++$", "")
                                            .strip();
                                    names.put(secret, before.isEmpty() ? file.file() : before);
                                })));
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
