package dev.attune.config.release;

import dev.attune.model.config.Coordinate;

/** The permissions that decide which stored secrets an author may copy or compare. Called while a write is planned; never blocks or fails. */
public interface AuthorPermissions {
    boolean readsSecrets(Coordinate file);

    /** Returns whether the author may read the secrets of every file of this file's application. */
    boolean readsAllSecrets(Coordinate file);

    boolean edits(Coordinate file);

    /** Returns whether the author may edit every file of this file's application. */
    boolean editsAll(Coordinate file);
}
