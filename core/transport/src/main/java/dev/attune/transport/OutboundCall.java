package dev.attune.transport;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.transport.wire.Frame;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One frame on its way to a peer, and the answer that is awaited for it when it is a request. */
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

    /** Ends the call without an answer; what the caller may assume depends on whether the frame had left. */
    void fail(String reason) {
        boolean certain = takeFrame() != null;
        if (answer == null) return;
        answer.completeExceptionally(
                new AttuneException(certain ? ErrorCode.UNAVAILABLE : ErrorCode.OUTCOME_UNKNOWN, reason));
    }
}
