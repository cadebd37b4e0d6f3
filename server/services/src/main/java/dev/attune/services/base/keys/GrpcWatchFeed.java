package dev.attune.services.base.keys;

import dev.attune.http.grpc.ServerCall;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import org.jspecify.annotations.Nullable;

/**
 * Feeds one watch into a gRPC call. It accepts messages only while the call's send buffer has space, so that a slow
 * client uses bounded memory. Thread-safe.
 */
public abstract class GrpcWatchFeed {
    private final ServerCall call;
    private Keyspace.@Nullable Watch watch;
    private volatile boolean refused;
    private volatile boolean closed;

    protected GrpcWatchFeed(ServerCall call) {
        this.call = call;
    }

    /** Sends a message to the client. The buffer space has been checked. */
    protected abstract void send(WatchMessage message);

    /** Accepts a message from the watch, or returns false if the send buffer is full. */
    public final boolean offer(WatchMessage message) {
        if (closed) return true;
        long bytes = message instanceof WatchEvents events ? events.bytes() : 0;
        if (!call.hasRoom(bytes) && !(message instanceof WatchMessage.Cancelled)) {
            refused = true;
            // Check again: if the buffer drained before the flag was set, nothing would resume the watch.
            if (!call.hasRoom(bytes)) return false;
            refused = false;
        }
        send(message);
        return true;
    }

    /** Sets the watch that supplies the messages. */
    public final void attach(Keyspace.Watch opened) {
        synchronized (this) {
            watch = opened;
        }
        if (closed) opened.close();
        else resumeIfRefused();
    }

    /** Resumes the watch if a message was refused. Call this whenever the send buffer has space again. */
    public final void resumeIfRefused() {
        Keyspace.Watch open = watch();
        if (open == null || !refused || !call.hasRoom()) return;
        refused = false;
        open.resume();
    }

    public final void requestProgress() {
        Keyspace.Watch open = watch();
        if (open != null) open.requestProgress();
    }

    public final void close() {
        closed = true;
        Keyspace.Watch open = watch();
        if (open != null) open.close();
    }

    private synchronized Keyspace.@Nullable Watch watch() {
        return watch;
    }
}
