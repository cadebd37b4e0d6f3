package dev.attune.cli.command.support;

import dev.attune.cli.api.ApiPath;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import org.jspecify.annotations.Nullable;

/** The source and the target of a comparison or promotion. A null application, overlay or file selects all. */
public record EnvironmentPair(
        String from,
        String to,
        @Nullable String application,
        @Nullable String cluster,
        @Nullable String file) {
    /** Parses {@code ENV[/APP[/[CLUSTER/]FILE]]} and a target, which may repeat what follows the environment. */
    public static EnvironmentPair parse(String source, String target, @Nullable String cluster) {
        String[] parts = source.split("/", 3);
        String from = Names.require("environment", parts[0]);
        String to = Names.require("environment", target.split("/", 2)[0]);
        if (!target.equals(to) && !target.equals(to + source.substring(from.length())))
            throw new IllegalArgumentException(
                    "target: " + target + " (expected: only an environment, as in " + to + ")");
        if (parts.length < 3)
            return new EnvironmentPair(
                    from, to, parts.length == 2 ? Names.require("application", parts[1]) : null, cluster, null);
        Coordinate address = FileAddress.parse(source, cluster);
        return new EnvironmentPair(from, to, address.application(), address.cluster(), address.file());
    }

    /** Returns the path and query of the comparison. */
    public ApiPath comparePath() {
        return ApiPath.environment(to)
                .resolve("compare")
                .query("from", from)
                .query("application", application)
                .query("cluster", cluster)
                .query("file", file);
    }
}
