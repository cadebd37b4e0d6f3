package dev.attune.workflows.promotion;

import dev.attune.model.config.Coordinate;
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

    boolean includes(Coordinate address) {
        return (application.isEmpty() || application.equals(address.application()))
                && (cluster.isEmpty() || cluster.equals(address.cluster()))
                && (file.isEmpty() || file.equals(address.file()));
    }

    Coordinate toSource(Coordinate address) {
        return new Coordinate(from, address.application(), address.cluster(), address.file());
    }

    Coordinate toTarget(Coordinate address) {
        return new Coordinate(to, address.application(), address.cluster(), address.file());
    }
}
