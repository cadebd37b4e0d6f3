package dev.attune.http.memory;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Writes a large array one slice at a time, each after the socket has taken the one before. A slow client then costs one slice, not a
 * copy of the array. Between two slices, the event loop serves its other connections, however fast the client reads.
 */
public final class SlicedWriter {
    /** The size of a slice; anything smaller is written at once. */
    public static final int SLICE_BYTES = 128 << 10;

    private final Iterator<Buffer> slices;
    private final Sink sink;
    private final StalledClientMonitor stalls;
    private final Promise<Void> done = Promise.promise();

    /** Writes one slice. */
    @FunctionalInterface
    public interface Sink {
        Future<Void> write(Buffer slice, boolean last);
    }

    private SlicedWriter(Iterator<Buffer> slices, StalledClientMonitor stalls, Sink sink) {
        this.stalls = stalls;
        this.slices = slices;
        this.sink = sink;
    }

    /** Completes when the last slice is written or a write has failed. */
    public static Future<Void> write(byte[] bytes, StalledClientMonitor stalls, Sink sink) {
        return write(slice(bytes), stalls, sink);
    }

    /** Writes slices that are made on demand; there must be at least one. */
    public static Future<Void> write(Iterator<Buffer> slices, StalledClientMonitor stalls, Sink sink) {
        SlicedWriter writer = new SlicedWriter(slices, stalls, sink);
        writer.next();
        return writer.done.future();
    }

    /** Returns the slices of an array, each copied when it is requested. */
    public static Iterator<Buffer> slice(byte[] bytes) {
        return IntStream.iterate(0, from -> from == 0 || from < bytes.length, from -> from + SLICE_BYTES)
                .mapToObj(from -> {
                    int length = Math.min(SLICE_BYTES, bytes.length - from);
                    return Buffer.buffer(length).appendBytes(bytes, from, length);
                })
                .iterator();
    }

    private void next() {
        writeSlice().onComplete(result -> {
            stalls.recordProgress();
            if (result.failed() || !slices.hasNext()) done.handle(result);
            // Unlike a queued task, a scheduled one runs only after the loop has polled its sockets.
            else stalls.eventLoop().schedule(this::next, 0, TimeUnit.NANOSECONDS);
        });
    }

    private Future<Void> writeSlice() {
        try {
            Buffer slice = slices.next();
            return sink.write(slice, !slices.hasNext());
        } catch (RuntimeException e) {
            return Future.failedFuture(e);
        }
    }
}
