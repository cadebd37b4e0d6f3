package dev.attune.client.session;

import java.net.URI;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Opens duplex message connections. Tests of {@link Session} implement this interface without sockets. */
public interface Connector {
    /** Connects to a node. Fails if the node does not respond, refuses the token or does not support the protocol. */
    CompletableFuture<Connection> connect(URI endpoint, Receiver receiver);

    /** An open connection. */
    interface Connection {
        /**
         * Sends one binary message. Until the future completes, the caller must not send again or modify
         * {@code message}.
         */
        CompletableFuture<?> send(ByteBuffer message);

        /** Closes the connection immediately. The receiver is not necessarily notified. */
        void close();
    }

    /** Receives the events of a connection. Called by one thread at a time, and must not block. */
    interface Receiver {

        /** Returns whether handling the latest message may run application code, which could block. */
        default boolean mayBlock() {
            return true;
        }

        /** Reports that bytes arrived, which may be only a part of a message. */
        default void bytesArrived() {}

        void message(byte[] bytes, int offset, int length);

        /** Reports that the connection has closed. Called at least once, unless the client closed the connection. */
        void closed(String reason);
    }
}
