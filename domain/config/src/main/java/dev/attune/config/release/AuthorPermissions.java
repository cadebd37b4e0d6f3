package dev.attune.config.release;

import dev.attune.model.config.Coordinate;

/** The permissions that decide which stored values an author may import, copy or compare. Called while a write is planned; never blocks or fails. */
public interface AuthorPermissions {
    boolean readsSecrets(Coordinate file);

    /** Returns whether the author may read the secrets of every file of this file's application. */
    boolean readsAllSecrets(Coordinate file);

    /** Returns whether the author may read another file of this file's application, in every overlay. */
    boolean readsSibling(Coordinate file, String name);

    boolean edits(Coordinate file);

    /** Returns whether the author may edit every file of this file's application. */
    boolean editsAll(Coordinate file);
}
