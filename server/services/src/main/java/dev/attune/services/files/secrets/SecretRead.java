package dev.attune.services.files.secrets;

import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.text.TextFile;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * The secrets of one release that a caller gets in plaintext.
 *
 * @param keys the keys with secrets; empty for the content of the file
 * @param imported the secrets that are written in other files
 */
public record SecretRead(Coordinate file, long release, List<String> keys, List<Imported> imported) {
    private static final int FINGERPRINT_LENGTH = 32;

    public SecretRead {
        keys = List.copyOf(keys);
        imported = List.copyOf(imported);
    }

    /** Creates the read of a file's own secrets. */
    public SecretRead(Coordinate file, long release, List<String> keys) {
        this(file, release, keys, List.of());
    }

    /**
     * A secret that came by an import, a reference or a placeholder.
     *
     * @param key the key under which the caller gets it
     * @param fingerprint the end of its encrypted value
     */
    public record Imported(String key, String application, String fingerprint) {}

    /** Returns the read of a delivered content. Its layers also disclose the secrets that it overrides. */
    public static SecretRead of(Coordinate file, FileContent content, SecretAccess access) {
        Map<String, String> keys = Objects.requireNonNullElse(content.keys(), Map.of());
        Set<Imported> found = new LinkedHashSet<>();
        BiConsumer<String, String> collect = (key, value) -> {
            if (value.contains(SecretSyntax.ENCRYPTED_START))
                SecretSyntax.ENCRYPTED
                        .matcher(value)
                        .results()
                        .filter(access)
                        .forEach(each -> found.add(new Imported(key, each.group(2), toFingerprint(each.group()))));
        };
        keys.forEach(collect);
        for (FileLayer layer : content.layers()) {
            Map<String, String> own = layer.keys();
            if (own != null) own.forEach((key, value) -> collect.accept(key, layer.filled(value)));
        }
        if (!found.isEmpty()) {
            Set<String> own = listFingerprints(content.text());
            found.removeIf(each -> own.contains(each.fingerprint));
        }
        return new SecretRead(file, content.release(), Secrets.findKeys(keys, access), List.copyOf(found));
    }

    static Set<String> listFingerprints(Bytes content) {
        return Secrets.tokens(TextFile.shown(content)).stream()
                .map(SecretRead::toFingerprint)
                .collect(Collectors.toSet());
    }

    private static String toFingerprint(String encrypted) {
        return encrypted.substring(Math.max(0, encrypted.length() - FINGERPRINT_LENGTH));
    }
}
