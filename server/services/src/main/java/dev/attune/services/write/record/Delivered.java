package dev.attune.services.write.record;

import dev.attune.http.Reply;
import java.util.function.Function;

/** The result of a write, and what the instances did with it. */
public record Delivered<T>(T result, DeliveryStatus status) {
    /** Returns a result for which no instance was asked. */
    public static <T> Delivered<T> atOnce(T result) {
        return new Delivered<>(result, DeliveryStatus.NONE);
    }

    /** Returns the same status with a converted result. */
    public <R> Delivered<R> map(Function<T, R> convert) {
        return new Delivered<>(convert.apply(result), status);
    }

    /** Returns a response with the result as its body. */
    public Reply toReply() {
        return status.addTo(Reply.json(status.toHttpStatus(200), result));
    }
}
