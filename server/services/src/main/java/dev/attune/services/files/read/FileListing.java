package dev.attune.services.files.read;

import dev.attune.config.release.Pointer;
import dev.attune.model.config.Coordinate;
import java.util.List;

/** The files of an application at one revision, without their contents, ordered by cluster and name. */
public record FileListing(long revision, List<Entry> files) {
    public FileListing {
        files = List.copyOf(files);
    }

    /** One file, with its pointer {@linkplain Pointer#withoutAudiences without audiences}. */
    public record Entry(Coordinate file, Pointer pointer) {
        public Entry {
            pointer = pointer.withoutAudiences();
        }
    }
}
