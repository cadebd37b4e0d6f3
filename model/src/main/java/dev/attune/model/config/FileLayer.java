package dev.attune.model.config;

import dev.attune.model.Bytes;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One released file that contributes to a {@link FileContent}: the file itself or one of its imports. For readers that
 * parse content themselves, as Spring does.
 *
 * @param file the address of the file
 * @param release the release number
 * @param text the content as it was released. YAML has a tag before each value that loses its spelling in Spring, as in {@code !!bool no}
 * @param keys the file's own flattened keys, unresolved; null for a format without keys
 * @param replaced replacements for parts of the values: decrypted secrets and values of other files. As in
 *     {@code keys}, a second dollar sign escapes literal text
 * @param fixed whether the references were resolved at release time, as in the first release format. If so,
 *     {@code replaced} lists all of them, and the reader resolves the remaining placeholders
 */
public record FileLayer(
        Coordinate file,
        long release,
        Bytes text,
        @Nullable Map<String, String> keys,
        Map<String, String> replaced,
        boolean fixed) {
    public FileLayer {
        if (release < 1) throw new IllegalArgumentException("release: " + release + " (expected: >= 1)");
        if (keys != null) keys = PackedKeys.copyOf(keys);
        replaced = PackedKeys.copyOf(replaced);
    }

    /**
     * Returns a value of this file with all replacements made. Placeholders are left to the reader, and literal
     * dollar-braces are escaped with a second dollar sign.
     */
    public String filled(String value) {
        return Placeholders.filled(value, replaced);
    }
}
