package dev.attune.services.write.edits;

import dev.attune.config.release.AuthorPermissions;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.config.Coordinate;

/**
 * What the encryption of a file's next content needs to know of its author.
 *
 * @param plaintext whether the author has declared the unmarked values public
 * @param readsSecrets whether the author may read the file's secrets. For anybody else, a comparison with them would confirm a guess
 */
public record SecretOptions(boolean plaintext, boolean readsSecrets) {
    public static SecretOptions of(ReleaseMetadata metadata, Coordinate file) {
        AuthorPermissions author = metadata.permissions();
        return new SecretOptions(metadata.has(Exemption.PLAINTEXT), author != null && author.readsSecrets(file));
    }
}
