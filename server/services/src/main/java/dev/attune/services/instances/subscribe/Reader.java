package dev.attune.services.instances.subscribe;

import dev.attune.access.FilePermissions;

/**
 * The options that determine how content is presented to a subscriber.
 *
 * @param rights the permissions that decide which secrets are revealed; the others are masked
 * @param asWritten whether it gets layers and resolves placeholders itself
 */
record Reader(FilePermissions rights, boolean asWritten) {
    /** A reader that gets masked secrets and resolved placeholders. */
    static final Reader PLAIN = new Reader(FilePermissions.NONE, false);

    Reader {
        rights = rights.ofSecrets();
    }
}
