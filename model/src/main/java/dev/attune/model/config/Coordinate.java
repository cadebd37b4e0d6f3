package dev.attune.model.config;

/**
 * The address of a file: {@code environment/application/cluster/file}. Each part is a valid {@link Names name}.
 * Only the file may contain slashes. Parts are case-sensitive.
 *
 * @param cluster the overlay for a data center or zone; {@link #DEFAULT_CLUSTER} for the fallback file
 * @param file the file name, possibly with folders
 */
public record Coordinate(String environment, String application, String cluster, String file) {
    /** The overlay that every lookup falls back to. */
    public static final String DEFAULT_CLUSTER = "default";

    public Coordinate {
        Names.require("environment", environment);
        Names.require("application", application);
        Names.require("cluster", cluster);
        Names.requireFile("file", file);
    }

    /** Returns {@code environment/application/cluster/file}. */
    @Override
    public String toString() {
        return String.join("/", environment, application, cluster, file);
    }
}
