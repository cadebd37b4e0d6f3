package dev.attune.services.write.publish;

import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;

/**
 * A file with its secrets encrypted with the current key.
 *
 * @param base the release that the content was made from
 */
public record ReencryptedFile(Coordinate file, long base, Bytes content) {}
