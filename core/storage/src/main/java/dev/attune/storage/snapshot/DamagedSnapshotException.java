package dev.attune.storage.snapshot;

import java.io.IOException;

/** Thrown when a file is a corrupt snapshot, or not a snapshot. Use an older snapshot, or one from a peer. */
public final class DamagedSnapshotException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedSnapshotException(String message) {
        super(message);
    }
}
