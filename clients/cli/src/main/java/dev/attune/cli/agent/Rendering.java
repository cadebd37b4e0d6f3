package dev.attune.cli.agent;

import java.util.Map;
import java.util.Set;

/**
 * The files for one snapshot.
 *
 * @param files by their name in the directory
 * @param used the keys, and the names of the config files, that reach one of these files
 * @param merged the keys that a template or the JSON file reads, for which one file overrides the others
 * @param onlyCopied the keys that no template reads, in files that templates read and that are also written
 * @param targets the files that a key or a config file reaches
 */
record Rendering(
        Map<String, RenderedFile> files,
        Set<String> used,
        Set<String> merged,
        Set<String> onlyCopied,
        Map<String, Set<String>> targets) {
    static final Rendering NONE = new Rendering(Map.of(), Set.of(), Set.of(), Set.of(), Map.of());
}
