package dev.attune.facades.openfeature;

import com.google.protobuf.Message;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/** Sends a provider its current flags and then each change. A slow provider gets only the latest state. Thread-safe. */
final class FlagStream implements FlagFiles.Listener {
    private final FlagFiles files;
    private final Encoder encoder;
    private final Output output;
    // Guarded by this.
    private @Nullable Runnable closeWatch;
    private @Nullable FlagSet sent;
    // Replaces sent while the client is stalled, because the memory budget counts only the latest file.
    private @Nullable SoftReference<FlagSet> outdated;
    private @Nullable FlagSet pending;
    // The size of the message for pending once it is known. The message itself is not retained during a wait.
    private int pendingBytes;
    private boolean closed;

    /** Creates the message for a change. */
    @FunctionalInterface
    interface Encoder {
        /** @param previous the flags of the last message; null for the first message */
        Message encode(@Nullable FlagSet previous, FlagSet current);
    }

    /** The response stream of gRPC or Connect. Called from any thread; must not block. */
    interface Output {
        /** Returns whether a message of this size may be sent. If not, the output calls {@link FlagStream#flush} later. */
        boolean hasRoom(int bytes);

        void send(Message message);

        void fail(Throwable failure);
    }

    FlagStream(FlagFiles files, Encoder encoder, Output output) {
        this.files = files;
        this.encoder = encoder;
        this.output = output;
    }

    /** Starts to watch. Called on the connection's event loop. */
    void start(FlagCaller caller) {
        synchronized (this) {
            if (closeWatch != null)
                throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "messages: several (expected: 1)");
        }
        Runnable started = files.watch(caller, this);
        synchronized (this) {
            closeWatch = started;
            if (!closed) return;
        }
        started.run();
    }

    @Override
    public synchronized void changed(FlagSet flags, long revision) {
        if (closed) return;
        pending = flags;
        pendingBytes = 0;
        flush();
        if (pending == null || sent == null) return;
        outdated = new SoftReference<>(sent);
        sent = null;
    }

    @Override
    public void failed(AttuneException cause) {
        output.fail(cause);
    }

    /** Sends the pending state if the output has room. */
    synchronized void flush() {
        FlagSet current = pending;
        if (current == null || closed || !output.hasRoom(pendingBytes)) return;
        FlagSet previous = outdated == null ? sent : outdated.get();
        if (outdated != null && previous == null) {
            pending = null;
            output.fail(new AttuneException(
                    ErrorCode.UNAVAILABLE, "The client reads flag changes too slowly. Connect again."));
            return;
        }
        Message message = encoder.encode(previous, current);
        pendingBytes = message.getSerializedSize();
        if (!output.hasRoom(pendingBytes)) return;
        pending = null;
        outdated = null;
        sent = current;
        output.send(message);
    }

    /** Sends a message that keeps proxies from closing an idle stream. */
    synchronized void keepAlive(Message message) {
        if (sent != null && !closed && output.hasRoom(0)) output.send(message);
    }

    void close() {
        Runnable started;
        synchronized (this) {
            if (closed) return;
            closed = true;
            sent = null;
            pending = null;
            started = closeWatch;
        }
        if (started != null) started.run();
    }
}
