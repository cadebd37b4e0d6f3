package dev.attune.http;

import dev.attune.access.Principal;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.StalledClientMonitor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A response body that one thread writes. Writes block while more than a few chunks are waiting for the client. */
final class ResponseStream extends OutputStream {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseStream.class);
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int CHUNKS_MAX = 16;
    private static final long STALL_SECONDS_MAX = 60;

    private final HttpServerResponse response;
    private final Semaphore room = new Semaphore(CHUNKS_MAX);
    private final byte[] chunk = new byte[CHUNK_BYTES];
    private final StalledClientMonitor stalls;
    private volatile boolean gone;
    private int size;

    private ResponseStream(HttpServerRequest request, MemoryPool memory) {
        this.response = request.response();
        this.stalls = StalledClientMonitor.forResponse(
                memory, request, () -> (long) (CHUNKS_MAX - room.availablePermits()) * CHUNK_BYTES);
    }

    /** Completes when the download has ended, whether or not it succeeded. */
    static Future<Void> start(
            HttpServerRequest request, Reply.Download download, LiveStreams streams, Principal caller) {
        HttpServerResponse response = request.response();
        Promise<Void> ended = Promise.promise();
        ResponseStream out = new ResponseStream(request, streams.memory().responses());
        Runnable forget = streams.addDownload(caller, out::abandon);
        response.closeHandler(closed -> out.abandon());
        Thread thread = new Thread(
                () -> {
                    try {
                        download.writeTo(out);
                        out.flush();
                        response.end();
                    } catch (IOException | RuntimeException e) {
                        // After the headers are sent, a reset is the only way to report a failure.
                        LOG.warn("event=download-failed reason=\"{}\"", e.getMessage());
                        response.reset();
                    } finally {
                        forget.run();
                        ended.complete();
                    }
                },
                "attune-download");
        thread.setDaemon(true);
        thread.start();
        return ended.future();
    }

    @Override
    public void write(int b) throws IOException {
        if (size == CHUNK_BYTES) flush();
        chunk[size++] = (byte) b;
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
        int done = 0;
        while (done < length) {
            if (size == CHUNK_BYTES) flush();
            int part = Math.min(length - done, CHUNK_BYTES - size);
            System.arraycopy(from, offset + done, chunk, size, part);
            size += part;
            done += part;
        }
    }

    @Override
    public void flush() throws IOException {
        if (size == 0) return;
        try {
            if (!room.tryAcquire(STALL_SECONDS_MAX, TimeUnit.SECONDS))
                throw new IOException("the client takes nothing");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        if (gone) throw new IOException("the client is gone");
        response.write(Buffer.buffer().appendBytes(chunk, 0, size)).onComplete(done -> {
            stalls.recordProgress();
            room.release();
        });
        stalls.start();
        size = 0;
    }

    private void abandon() {
        gone = true;
        room.release(CHUNKS_MAX);
    }
}
