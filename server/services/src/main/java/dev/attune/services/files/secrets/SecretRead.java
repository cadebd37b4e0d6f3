package dev.attune.services.files.secrets;

import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.FlagSources;
import dev.attune.model.text.TextFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The secrets of one release that a caller gets in plaintext.
 *
 * @param keys the keys under which the caller gets secrets
 * @param unlocated the secrets whose file and key {@link SecretOriginFinder} looks up, if the read is recorded
 */
public record SecretRead(Coordinate file, long release, List<String> keys, List<Unlocated> unlocated) {
    private static final int FINGERPRINT_LENGTH = 32;

    public SecretRead {
        keys = List.copyOf(keys);
        unlocated = List.copyOf(unlocated);
    }

    /** Creates the read of keys that are written in the file. */
    public SecretRead(Coordinate file, long release, List<String> keys) {
        this(file, release, keys, List.of());
    }

    /**
     * A secret of another file, of a profile, or of a text without keys.
     *
     * @param key the key under which the caller gets it; empty for none
     * @param fingerprint the end of its encrypted value
     */
    public record Unlocated(String key, String application, String fingerprint) {}

    /** Returns the read of these secrets of a text. */
    public static SecretRead ofText(Coordinate file, long release, Bytes text, Predicate<MatchResult> readable) {
        return new SecretRead(
                file,
                release,
                List.of(),
                find("", TextFile.shown(text), readable).toList());
    }

    /** Returns the read of a delivered content. Its layers also disclose the secrets that it overrides, and those of all profiles. */
    public static SecretRead of(Coordinate file, FileContent content, SecretAccess access) {
        Map<String, String> keys = content.keys();
        if (keys == null || FlagSources.isText(content)) return ofText(file, content.release(), content.text(), access);
        Map<String, Unlocated> found = new LinkedHashMap<>();
        BiConsumer<String, String> collect = (key, value) -> {
            if (value.contains(SecretSyntax.ENCRYPTED_START))
                find(key, value, access).forEach(each -> found.putIfAbsent(each.fingerprint, each));
        };
        keys.forEach(collect);
        Set<String> named = Set.copyOf(found.keySet());
        for (FileLayer layer : content.layers()) {
            Objects.requireNonNullElse(layer.keys(), Map.<String, String>of())
                    .forEach((key, value) -> collect.accept(key, layer.filled(value)));
            layer.replaced().values().forEach(value -> collect.accept("", value));
        }
        if (!named.isEmpty())
            found.keySet()
                    .removeAll(Secrets.tokens(TextFile.shown(content.text())).stream()
                            .map(SecretRead::toFingerprint)
                            .filter(named::contains)
                            .collect(Collectors.toSet()));
        return new SecretRead(file, content.release(), Secrets.findKeys(keys, access), List.copyOf(found.values()));
    }

    private static Stream<Unlocated> find(String key, String value, Predicate<MatchResult> readable) {
        return SecretSyntax.ENCRYPTED
                .matcher(value)
                .results()
                .filter(readable)
                .map(each -> new Unlocated(key, each.group(2), toFingerprint(each.group())));
    }

    static String toFingerprint(String encrypted) {
        return encrypted.substring(Math.max(0, encrypted.length() - FINGERPRINT_LENGTH));
    }
}
