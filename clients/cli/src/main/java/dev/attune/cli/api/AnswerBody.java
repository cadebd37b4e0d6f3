package dev.attune.cli.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The body of an answer, which may come slowly but may not stop coming. Java's own time limit ends with an answer's head, and its
 * stream then waits for ever on a server that froze. Read by one thread.
 */
public final class AnswerBody extends InputStream {
    private final Duration silenceMax;
    private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final Queue<ByteBuffer> unread = new ArrayDeque<>();
    private @Nullable Arrival last;

    private AnswerBody(Duration silenceMax) {
        this.silenceMax = silenceMax;
    }

    /** Gives bodies whose reading fails with {@link HttpTimeoutException} when nothing has come for so long. */
    public static HttpResponse.BodyHandler<InputStream> silentAtMost(Duration silenceMax) {
        return head -> new AnswerBody(silenceMax).new Receiver();
    }

    @Override
    public int read() throws IOException {
        ByteBuffer next = next();
        return next == null ? -1 : next.get() & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0) return 0;
        ByteBuffer next = next();
        if (next == null) return -1;
        int count = Math.min(length, next.remaining());
        next.get(target, offset, count);
        return count;
    }

    @Override
    public void close() {
        if (last == null) subscription.thenAccept(Flow.Subscription::cancel);
    }

    /** A buffer that is not empty; null at the end. */
    private @Nullable ByteBuffer next() throws IOException {
        while (last == null) {
            unread.removeIf(each -> !each.hasRemaining());
            if (!unread.isEmpty()) return unread.element();
            Arrival arrival = await();
            if (arrival.isLast()) last = arrival;
            else subscription.thenAccept(open -> open.request(1));
            unread.addAll(arrival.bytes());
        }
        if (last.failure() != null) throw new IOException(last.failure().getMessage(), last.failure());
        return null;
    }

    private Arrival await() throws IOException {
        try {
            Arrival arrival = arrivals.poll(silenceMax.toNanos(), TimeUnit.NANOSECONDS);
            if (arrival == null) throw new HttpTimeoutException("the response is incomplete");
            return arrival;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private record Arrival(List<ByteBuffer> bytes, boolean isLast, @Nullable Throwable failure) {}

    /** The side of Java's client, which calls it from its own threads. */
    private final class Receiver implements HttpResponse.BodySubscriber<InputStream> {
        @Override
        public CompletionStage<InputStream> getBody() {
            return CompletableFuture.completedStage(AnswerBody.this);
        }

        @Override
        public void onSubscribe(Flow.Subscription open) {
            subscription.complete(open);
            open.request(1);
        }

        @Override
        public void onNext(List<ByteBuffer> bytes) {
            arrivals.add(new Arrival(bytes, false, null));
        }

        @Override
        public void onError(Throwable failure) {
            arrivals.add(new Arrival(List.of(), true, failure));
        }

        @Override
        public void onComplete() {
            arrivals.add(new Arrival(List.of(), true, null));
        }
    }
}
