package dev.attune.transport;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.transport.wire.Frame;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A frame to send to a peer and, for a request, its pending response. */
final class OutboundCall {

    final int bytes;
    final long id;
    final long deadlineNanos;
    final @Nullable CompletableFuture<byte[]> answer;
    private final AtomicReference<@Nullable Frame> unsent;

    OutboundCall(Frame frame, long id, long deadlineNanos, @Nullable CompletableFuture<byte[]> answer) {
        this.unsent = new AtomicReference<>(frame);
        this.bytes = frame.getSerializedSize();
        this.id = id;
        this.deadlineNanos = deadlineNanos;
        this.answer = answer;
    }

    /** Takes the frame for sending, so that the call does not retain it. Returns null if the call has failed. */
    @Nullable Frame takeFrame() {
        return unsent.getAndSet(null);
    }

    /** Fails the call: with {@code UNAVAILABLE} if the frame was not sent, otherwise with {@code OUTCOME_UNKNOWN}. */
    void fail(String reason) {
        boolean certain = takeFrame() != null;
        if (answer == null) return;
        answer.completeExceptionally(
                new AttuneException(certain ? ErrorCode.UNAVAILABLE : ErrorCode.OUTCOME_UNKNOWN, reason));
    }
}
