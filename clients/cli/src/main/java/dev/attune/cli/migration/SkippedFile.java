package dev.attune.cli.migration;

/**
 * A file or folder of a source that is not imported.
 *
 * @param path its path in the source
 * @param reason why it is skipped, and how to import it anyway if that is possible
 */
public record SkippedFile(String path, String reason) {}
