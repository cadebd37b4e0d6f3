package dev.attune.config.promotion;

import dev.attune.config.edit.KeyOutline;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A key that is not the same in two files.
 *
 * @param source null if only the target has the key
 * @param target null if only the source has the key
 */
public record KeyDifference(DifferenceKind kind, KeyOutline.@Nullable Entry source, KeyOutline.@Nullable Entry target) {
    public String key() {
        return either().key();
    }

    public String profile() {
        return either().profile();
    }

    private KeyOutline.Entry either() {
        return target != null ? target : Objects.requireNonNull(source);
    }
}
