package dev.attune.workflows.promotion;

import dev.attune.model.config.Names;

/** The files that are compared between two environments. An empty application, overlay or file selects all. */
public record PromotionScope(String from, String to, String application, String cluster, String file) {
    public PromotionScope {
        Names.require("from", from);
        Names.require("environment", to);
        if (from.equals(to))
            throw new IllegalArgumentException("from: " + from + " (expected: an environment other than the target)");
        if (!application.isEmpty() || !file.isEmpty()) Names.require("application", application);
        if (!cluster.isEmpty()) Names.require("cluster", cluster);
        if (!file.isEmpty()) Names.requireFile("file", file);
    }

    boolean includes(String someApplication, String overlay) {
        return (application.isEmpty() || application.equals(someApplication))
                && (cluster.isEmpty() || cluster.equals(overlay));
    }
}
