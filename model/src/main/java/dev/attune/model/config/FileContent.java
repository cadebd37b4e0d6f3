package dev.attune.model.config;

import dev.attune.model.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A file as an instance sees it, after the overlay lookup by cluster, data center and {@code default}.
 *
 * @param file the file name
 * @param cluster the overlay that the content came from
 * @param release the number of the current release in that overlay
 * @param revision the store revision at which that release became current
 * @param sha256 the digest of {@code text}, 64 hexadecimal digits
 * @param text the content as it was released. Its secrets are decrypted only if the file has no keys
 * @param keys the flattened keys in document order, such as {@code a.b[0].c}; null for a format without keys. With
 *     layers, placeholders are unresolved and a second dollar sign escapes literal text. Without layers, the node has
 *     resolved them
 * @param layers this file and its imports, highest precedence first; empty for readers that do not resolve placeholders
 */
public record FileContent(
        String file,
        String cluster,
        long release,
        long revision,
        String sha256,
        Bytes text,
        @Nullable Map<String, String> keys,
        List<FileLayer> layers) {
    public FileContent {
        Names.requireFile("file", file);
        Names.require("cluster", cluster);
        if (release < 1) throw new IllegalArgumentException("release: " + release + " (expected: >= 1)");
        if (revision < 1) throw new IllegalArgumentException("revision: " + revision + " (expected: >= 1)");
        if (sha256.length() != 64)
            throw new IllegalArgumentException("sha256: " + sha256.length() + " digits (expected: 64)");
        if (keys != null) keys = PackedKeys.copyOf(keys);
        layers = List.copyOf(layers);
    }

    /** Creates a content without layers, for readers that do not resolve placeholders. */
    public FileContent(
            String file,
            String cluster,
            long release,
            long revision,
            String sha256,
            Bytes text,
            @Nullable Map<String, String> keys) {
        this(file, cluster, release, revision, sha256, text, keys, List.of());
    }

    /** Returns whether both have the same release, content, keys and layers. The revision is ignored. */
    public boolean showsSameAs(FileContent other) {
        return release == other.release
                && file.equals(other.file)
                && cluster.equals(other.cluster)
                && sha256.equals(other.sha256)
                && Objects.equals(keys, other.keys)
                && layers.equals(other.layers);
    }
}
