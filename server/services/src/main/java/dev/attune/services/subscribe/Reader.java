package dev.attune.services.subscribe;

import dev.attune.access.FilePermissions;

/**
 * The options that determine how content is presented to a subscriber.
 *
 * @param rights the permissions that decide which secrets are revealed; the others are masked
 * @param asWritten whether it gets layers and resolves placeholders itself
 * @param takesFolders whether it accepts file names with folders
 * @param takesPolicies whether it gets policy files that it has not named
 */
record Reader(FilePermissions rights, boolean asWritten, boolean takesFolders, boolean takesPolicies) {
    /** A reader that gets masked secrets and resolved placeholders. */
    static final Reader PLAIN = new Reader(FilePermissions.NONE, false, true, false);

    Reader {
        rights = rights.ofSecrets();
    }
}
