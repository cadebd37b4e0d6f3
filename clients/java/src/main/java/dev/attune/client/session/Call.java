package dev.attune.client.session;

import dev.attune.model.ErrorCode;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ClientFrameCodec;
import dev.attune.model.session.ServerFrame;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A request to the server, with the future of its response. {@link Session} retains the call until the response arrives
 * or the deadline passes. Every retry sends the same bytes.
 */
public abstract class Call<T> extends CompletableFuture<T> {
    final boolean mutation;
    final long timeoutNanos;

    long deadlineNanos;
    long id;
    byte[] bytes = new byte[0];
    // Guards the start and the end of an attempt, and the end of the call. Applications may lock the future itself.
    private final Object attemptLock = new Object();
    private boolean ended;
    volatile @Nullable Link sentOn;
    volatile long retryAtNanos;
    volatile boolean waitsForRetry;
    volatile boolean maybeDone;
    volatile boolean repeated;
    // What the node said of an outcome that is still open; empty for nothing.
    volatile String openOutcome = "";
    int attempts;

    /**
     * @param mutation whether an attempt without a response leaves the outcome unknown
     * @param timeoutNanos how long the caller waits
     */
    protected Call(boolean mutation, long timeoutNanos) {
        if (timeoutNanos < 1) throw new IllegalArgumentException("timeoutNanos: " + timeoutNanos + " (expected: >= 1)");
        this.mutation = mutation;
        this.timeoutNanos = timeoutNanos;
    }

    /** Returns the request frame with this call id. */
    protected abstract ClientFrame frame(long callId);

    /** Completes the future; called once. */
    protected abstract void answered(ServerFrame.Result result);

    /** Completes the future; called once. Only for calls whose response is a release. */
    protected void released(ServerFrame.Released release) {
        failed(ErrorCode.INTERNAL, "answered with a release");
    }

    /**
     * Completes the future; called once instead of {@link #answered}.
     *
     * @param code {@code OUTCOME_UNKNOWN} when the mutation may have been carried out
     */
    protected abstract void failed(ErrorCode code, String message);

    /** Returns whether an earlier attempt may have been applied. */
    protected final boolean wasRepeated() {
        return repeated;
    }

    final void prepare(long callId, long nowNanos) {
        id = callId;
        deadlineNanos = nowNanos + timeoutNanos;
        bytes = ClientFrameCodec.encode(frame(callId));
    }

    /** Records an attempt, and returns whether to send it: not after the call has ended, or while another may get a response. */
    final boolean startAttempt(Link link) {
        synchronized (attemptLock) {
            Link last = sentOn;
            if (ended || (last != null && !last.isClosed())) return false;
            // The lost attempt may have been applied. The request id makes the retry idempotent (guarantee G4).
            if (last != null && mutation) maybeDone = true;
            waitsForRetry = false;
            repeated = maybeDone;
            sentOn = link;
            return true;
        }
    }

    /** Records that the attempt on a link was refused. A late refusal from a lost link says nothing about a newer attempt. */
    final void awaitRetry(Link link, long atNanos) {
        synchronized (attemptLock) {
            if (sentOn != link) return;
            retryAtNanos = atNanos;
            waitsForRetry = true;
            sentOn = null;
        }
    }

    /** Prevents further attempts, and returns whether one without a definite response may have changed data. */
    final boolean endAttempts() {
        synchronized (attemptLock) {
            ended = true;
            return mutation && (maybeDone || sentOn != null);
        }
    }
}
