package dev.attune.cli.mirror;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response of the old server to a client that asks for one file.
 *
 * @param keys the keys of an Apollo properties namespace; otherwise null
 * @param content the content of any other file; null, like {@code keys}, if the client gets nothing
 */
public record ServedFile(
        String application,
        String cluster,
        String file,
        @Nullable Map<String, String> keys,
        @Nullable String content) {}
