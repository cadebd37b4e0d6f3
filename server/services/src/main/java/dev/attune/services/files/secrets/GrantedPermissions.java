package dev.attune.services.files.secrets;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.config.release.AuthorPermissions;
import dev.attune.model.config.Coordinate;

/** The permissions of an author who is the caller of a request. */
public record GrantedPermissions(FilePermissions granted) implements AuthorPermissions {
    @Override
    public boolean readsSecrets(Coordinate file) {
        return granted.allows(Verb.READ_SECRET, file);
    }

    @Override
    public boolean readsAllSecrets(Coordinate file) {
        return granted.allowsAll(Verb.READ_SECRET, file.environment(), file.application());
    }

    @Override
    public boolean readsSibling(Coordinate file, String name) {
        return granted.allows(Verb.READ, file.environment(), file.application(), name);
    }

    @Override
    public boolean edits(Coordinate file) {
        return granted.allows(Verb.EDIT, file);
    }

    @Override
    public boolean editsAll(Coordinate file) {
        return granted.allowsAll(Verb.EDIT, file.environment(), file.application());
    }
}
