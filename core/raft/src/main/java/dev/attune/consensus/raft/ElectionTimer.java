package dev.attune.consensus.raft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

/**
 * Starts the library's election timer. The library starts it only when a member steps down, and never for a learner. A
 * member that started as a learner and was promoted would therefore vote, but never notice a missing leader. The
 * library has no API to start the timer, so this class reads its private field.
 */
final class ElectionTimer {
    private static final MethodHandle TIMER = timer();

    private ElectionTimer() {}

    private static MethodHandle timer() {
        try {
            return MethodHandles.privateLookupIn(NodeImpl.class, MethodHandles.lookup())
                    .findGetter(NodeImpl.class, "electionTimer", RepeatedTimer.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this release of the Raft library is another one than expected", e);
        }
    }

    /** Starts the timer unless it is running. It has no effect while the member is the leader or a candidate. */
    static void start(NodeImpl node) {
        RepeatedTimer timer;
        try {
            timer = (RepeatedTimer) TIMER.invokeExact(node);
        } catch (Throwable e) {
            throw new IllegalStateException("the election timer cannot be read", e);
        }
        timer.start();
    }
}
