package dev.attune.client.websocket;

import java.io.IOException;

/** Thrown when the server responds to the handshake with a status other than 101. */
public final class NotUpgradedException extends IOException {
    private static final long serialVersionUID = 1;

    private final int status;

    NotUpgradedException(int status) {
        super("answered HTTP " + status);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
