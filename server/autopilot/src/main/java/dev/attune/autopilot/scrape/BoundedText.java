package dev.attune.autopilot.scrape;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Receives a response body as text, and aborts if it exceeds a size limit or a timeout. */
public final class BoundedText implements HttpResponse.BodySubscriber<String> {
    /** The message of the failure when there is no memory for the body. */
    public static final String NO_MEMORY = "body: the memory for receiving it is full";

    /** Starts the message for a body above the limit. */
    public static final String TOO_LARGE = "body: more than ";

    private final int bytesMax;
    private final Duration timeMax;
    private final LongPredicate reserve;
    private final CompletableFuture<String> text = new CompletableFuture<>();
    private ByteArrayOutputStream received = new ByteArrayOutputStream();
    private Flow.@Nullable Subscription subscription;

    public BoundedText(int bytesMax, Duration timeMax) {
        this(bytesMax, timeMax, bytes -> true);
    }

    /** @param reserve returns whether there is memory for a body of this size */
    public BoundedText(int bytesMax, Duration timeMax, LongPredicate reserve) {
        this.reserve = reserve;
        this.bytesMax = bytesMax;
        this.timeMax = timeMax;
    }

    @Override
    public CompletionStage<String> getBody() {
        return text;
    }

    @Override
    public void onSubscribe(Flow.Subscription from) {
        subscription = from;
        // The request timeout ends when the response headers arrive.
        text.orTimeout(timeMax.toNanos(), TimeUnit.NANOSECONDS).whenComplete((whole, failure) -> {
            if (failure != null) from.cancel();
        });
        from.request(1);
    }

    @Override
    public void onNext(List<ByteBuffer> parts) {
        Flow.Subscription from = subscription;
        if (from == null) return;
        for (ByteBuffer part : parts) {
            if (received.size() + part.remaining() > bytesMax) {
                text.completeExceptionally(new IOException(TOO_LARGE + bytesMax + " bytes"));
                return;
            }
            if (!reserve.test((long) received.size() + part.remaining())) {
                text.completeExceptionally(new IOException(NO_MEMORY));
                return;
            }
            byte[] bytes = new byte[part.remaining()];
            part.get(bytes);
            received.writeBytes(bytes);
        }
        from.request(1);
    }

    @Override
    public void onError(Throwable failure) {
        text.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        String whole = received.toString(StandardCharsets.UTF_8);
        // Only one copy is counted while the text waits to be parsed.
        received = new ByteArrayOutputStream();
        text.complete(whole);
    }
}
