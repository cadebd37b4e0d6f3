package dev.attune.storage.revisions;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the store is or may be corrupt. No acknowledged write is lost: delete the store
 * ({@link MvRevisionStore#delete}), and rebuild it from a snapshot and the log.
 */
public final class DamagedStoreException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public DamagedStoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
