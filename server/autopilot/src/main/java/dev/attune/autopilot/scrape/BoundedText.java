package dev.attune.autopilot.scrape;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.ByteArrayOutputStream;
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

/** Receives a response body as text, and aborts if it exceeds a timeout, a size limit ({@code TOO_LARGE}) or the memory ({@code OVERLOADED}). */
public final class BoundedText implements HttpResponse.BodySubscriber<String> {

    private final int bytesMax;
    private final Duration timeMax;
    private final LongPredicate reserve;
    private final CompletableFuture<String> text = new CompletableFuture<>();
    private ByteArrayOutputStream received = new ByteArrayOutputStream();
    private Flow.@Nullable Subscription subscription;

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
                text.completeExceptionally(
                        new AttuneException(ErrorCode.TOO_LARGE, "body: more than " + bytesMax + " bytes"));
                return;
            }
            if (!reserve.test((long) received.size() + part.remaining())) {
                text.completeExceptionally(new AttuneException(ErrorCode.OVERLOADED, "body: no memory"));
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
