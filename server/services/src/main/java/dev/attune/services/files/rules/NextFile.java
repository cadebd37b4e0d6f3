package dev.attune.services.files.rules;

import dev.attune.config.format.Document;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileSnapshot;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A file as a write will leave it.
 *
 * @param snapshot has the settings that the write is planned with
 * @param content empty for a deletion
 * @param mayImport false if the text shows, without parsing, that it imports nothing
 */
public record NextFile(FileSnapshot snapshot, Optional<Supplier<Document>> content, boolean mayImport) {
    Coordinate file() {
        return snapshot.file();
    }
}
