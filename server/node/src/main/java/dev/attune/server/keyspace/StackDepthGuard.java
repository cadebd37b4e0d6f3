package dev.attune.server.keyspace;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Moves a read from a deep call stack to another thread. Local reads complete at once, so a chain of futures with one read per item deepens
 * the stack with each item. A stack overflow can leave a request without a response, or a lock of the store held forever.
 *
 * <p>The other thread can preempt the caller and finish first, in which case the chain continues on the caller's stack. The read is therefore
 * delayed in proportion to how far the stack has grown since it was found to be deep. Thread-safe.
 */
final class StackDepthGuard {
    private static final int DEEP_FRAMES = 500;
    // Walking the stack costs more than a read.
    private static final int CALLS_PER_CHECK = 128;
    private static final long DELAY_MICROS_PER_FRAME = 250;
    private static final ThreadLocal<StackDepthGuard> OF_THREAD = ThreadLocal.withInitial(StackDepthGuard::new);

    private int callsSinceCheck;
    // The lowest depth since the stack was last found to be shallow.
    private long lowestFrames = Long.MAX_VALUE;

    private StackDepthGuard() {}

    /** Starts {@code read} on this thread, or on {@code other} if the stack is deep. */
    static <T> CompletableFuture<T> start(Supplier<CompletableFuture<T>> read, Executor other) {
        long growth = OF_THREAD.get().measureGrowth();
        if (growth < 0) return read.get();
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        CompletableFuture<T> result = due.thenComposeAsync(go -> read.get(), other);
        due.completeOnTimeout(true, growth * DELAY_MICROS_PER_FRAME, TimeUnit.MICROSECONDS);
        return result;
    }

    /** Returns the number of frames that a deep stack has gained, or -1 if the stack is not known to be deep. */
    private long measureGrowth() {
        if (++callsSinceCheck < CALLS_PER_CHECK) return -1;
        long frames = StackWalker.getInstance().walk(Stream::count);
        if (frames <= DEEP_FRAMES) {
            callsSinceCheck = 0;
            lowestFrames = Long.MAX_VALUE;
            return -1;
        }
        lowestFrames = Math.min(lowestFrames, frames);
        return frames - lowestFrames;
    }
}
