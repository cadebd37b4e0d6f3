package dev.attune.services.instances.subscribe;

import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The effective files of an instance at one store revision.
 *
 * @param withheld the secrets without a value, which the files lack
 * @param skipped the files that are left out, because they are for other profiles
 */
public record EffectiveFiles(long revision, List<EffectiveFile> files, List<String> withheld, List<String> skipped) {
    public EffectiveFiles {
        files = List.copyOf(files);
    }

    /**
     * One file.
     *
     * @param gray whether the instance gets a gray release of it
     * @param keys in the file's order; none for a text without keys
     * @param layers the file and its imports as they are written. The caller may not be allowed to read their content
     */
    public record EffectiveFile(FileContent content, boolean gray, List<Value> keys, List<FileLayer> layers) {
        public EffectiveFile {
            keys = PackedValues.copyOf(keys, content.sha256());
            layers = List.copyOf(layers);
        }
    }

    /**
     * One key.
     *
     * @param source the file that defines it; null if the caller may not read that file
     * @param layer the file and release that define it
     * @param unresolved placeholders that no file defines
     * @param masked whether the value has the mask in place of a secret
     */
    public record Value(
            String key,
            String value,
            @Nullable Coordinate source,
            String layer,
            Set<String> unresolved,
            boolean masked) {}
}
