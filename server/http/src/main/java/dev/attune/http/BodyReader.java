package dev.attune.http;

import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads request bodies within a size limit and a timeout. Called on the request's event loop. */
final class BodyReader {
    private static final String CONTINUE = "100-continue";

    private final Vertx vertx;
    private final Duration timeMax;
    private final MemoryPool memory;

    BodyReader(Vertx vertx, Duration timeMax, MemoryPool memory) {
        this.memory = memory;
        this.vertx = vertx;
        this.timeMax = timeMax;
    }

    /** Returns the error response if the headers already rule out the body, or else null. */
    static @Nullable Reply refusal(HttpServerRequest raw, Route route) {
        if (declaredLength(raw) > route.bodyBytesMax()) return tooLarge(route);
        String expected = raw.getHeader("Expect");
        if (expected == null || expected.equalsIgnoreCase(CONTINUE)) return null;
        return Problems.reply(
                417, ErrorCode.INVALID_ARGUMENT, "Expect: not understood (expected: 100-continue)", "Leave it out.");
    }

    /**
     * Calls one of the consumers, once: with the body, or with the error response if the client exceeds a limit.
     *
     * @param held is resized before the buffer grows; the caller closes it once it has received the body
     */
    void read(HttpServerRequest raw, Route route, Reservation held, Consumer<Bytes> whole, Consumer<Reply> refused) {
        // Only HTTP/2 allows a body without Content-Length or Transfer-Encoding.
        if (raw.version() != HttpVersion.HTTP_2
                && declaredLength(raw) == 0
                && raw.getHeader("Transfer-Encoding") == null) {
            raw.endHandler(end -> whole.accept(Bytes.EMPTY)).resume();
            return;
        }
        Upload upload = new Upload(route, held, refused);
        if (!upload.grow((int) declaredLength(raw))) return;
        raw.handler(upload::append);
        raw.endHandler(end -> {
            if (upload.end()) whole.accept(upload.takeBody());
        });
        raw.exceptionHandler(gone -> {
            if (upload.end()) held.close();
        });
        if (CONTINUE.equalsIgnoreCase(raw.getHeader("Expect"))) raw.response().writeContinue();
        raw.resume();
    }

    /** A body that is being received. */
    private final class Upload {
        private final Route route;
        private final Reservation held;
        private final Consumer<Reply> refused;
        private final long timer;
        private byte[] bytes = new byte[0];
        private int size;
        private boolean over;

        Upload(Route route, Reservation held, Consumer<Reply> refused) {
            this.route = route;
            this.held = held;
            this.refused = refused;
            // A client that sends very slowly never hits the idle timeout, and would hold memory forever.
            this.timer = vertx.setTimer(timeMax.toMillis(), late -> refuse(tooSlow()));
        }

        boolean grow(int capacity) {
            if (held.tryResize(capacity)) bytes = Arrays.copyOf(bytes, capacity);
            else refuse(Problems.reply(memory.refusal()));
            return !over;
        }

        void append(Buffer part) {
            int needed = size + part.length();
            if (needed > route.bodyBytesMax()) refuse(tooLarge(route));
            if (over || (needed > bytes.length && !grow(Math.min(route.bodyBytesMax(), Math.max(needed, 2 * size)))))
                return;
            part.getBytes(bytes, size);
            size = needed;
        }

        /** Returns the body and drops it here, because the request's handlers retain this upload until the response ends. */
        Bytes takeBody() {
            Bytes body = Bytes.wrap(size < bytes.length ? Arrays.copyOf(bytes, size) : bytes);
            bytes = new byte[0];
            return body;
        }

        /** Returns false if the upload had ended before. */
        boolean end() {
            if (over) return false;
            over = true;
            vertx.cancelTimer(timer);
            return true;
        }

        private void refuse(Reply reply) {
            if (!end()) return;
            bytes = new byte[0];
            held.close();
            refused.accept(reply);
        }
    }

    /** Returns the Content-Length: 0 if there is no body, and 1 if the length is unknown. */
    static long declaredLength(HttpServerRequest raw) {
        String text = raw.getHeader("Content-Length");
        if (text == null) return raw.getHeader("Transfer-Encoding") == null ? 0 : 1;
        return Request.number("Content-Length", text);
    }

    private static Reply tooLarge(Route route) {
        return Problems.reply(new AttuneException(
                ErrorCode.TOO_LARGE,
                route.bodyBytesMax() == 0
                        ? "body: not expected with this method"
                        : "body: too large (expected: <= " + route.bodyBytesMax() + " bytes)"));
    }

    private Reply tooSlow() {
        return Problems.reply(
                408,
                ErrorCode.DEADLINE_EXCEEDED,
                "body: not whole after " + timeMax.toSeconds() + " seconds",
                "Send it over a faster connection, or in smaller parts.");
    }
}
