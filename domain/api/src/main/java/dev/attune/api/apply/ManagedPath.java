package dev.attune.api.apply;

import java.util.Objects;

/**
 * A file that a source manages.
 *
 * @param origin the file's path in the source
 */
public record ManagedPath(String path, String origin) {
    public ManagedPath {
        Objects.requireNonNull(path, "path");
        Objects.requireNonNull(origin, "origin");
    }
}
