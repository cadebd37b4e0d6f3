package dev.attune.services.write.settings;

import dev.attune.model.config.Coordinate;
import java.util.Optional;

/**
 * The result of looking for a public file by name.
 *
 * @param settingsRevision the last change to the settings of any file of that name, after which the result has not changed; 0 for none
 */
public record PublicFileLookup(Optional<Coordinate> file, long settingsRevision) {}
