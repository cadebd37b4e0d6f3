package dev.attune.client.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The non-blocking byte stream of one connection. One thread may read while another writes. */
interface Wire {
    /** Reads available bytes and returns their number, or -1 at the end of the stream. */
    int read(ByteBuffer into) throws IOException;

    /**
     * Writes as much as the socket accepts, and returns whether that was everything. If not, call it again when the
     * socket is writable.
     */
    boolean write(ByteBuffer from) throws IOException;

    /** Returns whether input is buffered, so that a read may return bytes even if no more arrive. */
    default boolean holdsInput() {
        return false;
    }

    /** Returns whether output is buffered. Writing an empty buffer flushes it. */
    default boolean holdsOutput() {
        return false;
    }

    /** Notifies the peer that the connection is closing, if the socket accepts the bytes immediately. */
    default void closeOutput() throws IOException {}
}
