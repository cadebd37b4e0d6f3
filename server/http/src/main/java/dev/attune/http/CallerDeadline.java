package dev.attune.http;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The time by which the caller of a write needs its response, for protocols whose clients give up sooner than Attune's. It is a part of the {@link CallContext}. */
public final class CallerDeadline {
    // For the last transaction, and the way to the client.
    private static final long MARGIN_MILLIS = 800;

    private final long endNanos;
    private final boolean disconnects;

    private CallerDeadline(Duration timeout, boolean disconnects) {
        this.endNanos = System.nanoTime() + timeout.minusMillis(MARGIN_MILLIS).toNanos();
        this.disconnects = disconnects;
    }

    /** Starts the usual timeout of a client that closes its connection when it gives up. As long as it stays, its write can be committed. */
    public static CallerDeadline ofHttp(Duration timeout) {
        return new CallerDeadline(timeout, true);
    }

    /** Starts the timeout of a client that gives up without notice. */
    public static CallerDeadline ofSharedConnection(Duration timeout) {
        return new CallerDeadline(timeout, false);
    }

    /** Runs a write with this deadline. */
    public void run(Runnable write) {
        CallContext.run(call -> call.deadline = this, () -> {
            write.run();
            return true;
        });
    }

    /** Returns whether the caller of this thread has such a deadline. */
    public static boolean isSet() {
        return CallContext.current().deadline != null;
    }

    /** Returns how much of a wait fits before the deadline. */
    public static long limit(long millis) {
        CallerDeadline deadline = CallContext.current().deadline;
        return Math.max(0, deadline == null ? millis : Math.min(millis, deadline.measureLeftMillis()));
    }

    /** Fails if the caller has gone, or would be gone before it gets the response. Call it before a commit that has waited. */
    public static void requireWaiting() {
        RequestMemory.requireConnected();
        CallerDeadline deadline = CallContext.current().deadline;
        if (deadline != null && !deadline.disconnects && deadline.measureLeftMillis() < 0)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Nothing was published: the instances did not vote within the client's timeout.");
    }

    private long measureLeftMillis() {
        return TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
    }
}
