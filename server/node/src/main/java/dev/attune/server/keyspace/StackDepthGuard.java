package dev.attune.server.keyspace;

/**
 * Detects a deep call stack. Local reads complete at once, so a chain of futures with one read per item deepens the stack with each item. A
 * stack overflow can leave a lock of the store held forever. Thread-safe.
 */
final class StackDepthGuard {
    private static final int DEEP_FRAMES = 500;
    // Walking the stack costs more than a read.
    private static final int CALLS_PER_CHECK = 128;
    private static final ThreadLocal<int[]> CALLS_SINCE_CHECK = ThreadLocal.withInitial(() -> new int[1]);

    private StackDepthGuard() {}

    /** Returns whether the caller should continue on another thread. Once true, it stays true until the stack has unwound. */
    static boolean isDeep() {
        int[] calls = CALLS_SINCE_CHECK.get();
        if (++calls[0] < CALLS_PER_CHECK) return false;
        boolean deep = StackWalker.getInstance()
                .walk(frames -> frames.skip(DEEP_FRAMES).findAny().isPresent());
        if (!deep) calls[0] = 0;
        return deep;
    }
}
