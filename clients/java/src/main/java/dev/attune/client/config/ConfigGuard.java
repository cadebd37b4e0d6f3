package dev.attune.client.config;

import java.util.Optional;

/**
 * Validates each update before it is applied. When an update is rejected, the application keeps the previous values of
 * all files, and operators see the reason. A later update that is rejected too is validated once more without the changes
 * of the first. Called on the listener thread.
 */
@FunctionalInterface
public interface ConfigGuard {
    /** Returns the reason for rejecting the change, or empty to accept it. An exception counts as a rejection. */
    Optional<String> veto(ConfigChange change);
}
