package dev.attune.client.session;

import dev.attune.model.ErrorCode;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ServerFrame;
import java.net.URI;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A watch or a subscription. The session reopens the stream after each reconnection, until the stream is closed. Frames
 * arrive on the connection's thread, which must not be blocked.
 */
public abstract class Stream {
    private static final System.Logger LOG = System.getLogger(Stream.class.getName());
    private static final int REFUSALS_PER_WARNING = 60;

    /** Held while a frame is delivered, so that a handover resumes the stream after that frame. Taken before the stream's own lock. */
    final Object delivery = new Object();

    /** The stream's id on {@link #openOn}. It gets a new id on each link. */
    volatile long id;

    volatile @Nullable Link openOn;
    volatile long reopenAtNanos;
    volatile boolean waitsForReopen;
    int attempts;
    private int refusals;

    /** The nodes that the stream was refused by, or sent on to, since its last frame. Guarded by {@link #delivery}. */
    final Set<URI> tried = new HashSet<>();

    /** Handles a cancellation that may be retried. The caller holds this stream's lock. */
    final void scheduleReopen(ServerFrame.Cancelled frame, long atNanos) {
        if (frame.code() == ErrorCode.OVERLOADED && refusals++ % REFUSALS_PER_WARNING == 0)
            LOG.log(System.Logger.Level.WARNING, "subscription or watch refused, retrying: " + frame.message());
        reopenAtNanos = atNanos;
        waitsForReopen = true;
        openOn = null;
    }

    /** Returns the frame that opens the stream, resuming after what was already received. */
    protected abstract ClientFrame open(long streamId);

    /** Returns whether the stream was opened on a node, and has been neither refused nor closed since. */
    protected final boolean isOpen() {
        return openOn != null;
    }

    /** Returns whether the stream can continue in a restored cluster, whose revisions may be lower. */
    protected boolean survivesRestore() {
        return false;
    }

    /** Handles a frame of this stream. */
    protected abstract void received(ServerFrame frame);

    /** Returns whether an operator can remove the cause of this error, so that the session keeps reopening the stream. */
    protected boolean recoversFrom(ErrorCode code) {
        return false;
    }

    /** The node ended the stream with an error. Nothing more arrives, unless the stream {@link #recoversFrom} it. */
    protected abstract void ended(ServerFrame.Cancelled frame);

    /** Returns whether the session may tick slowly while this stream is open. */
    protected boolean allowsIdle() {
        return true;
    }

    /** Returns whether writes and rollouts wait for this stream's client. */
    protected boolean isVoter() {
        return false;
    }

    /** Leaves all writes and rollouts, because the process shuts down. Called on any thread, and only for a voter. */
    protected void stopVoting() {}

    /** Reports the change in progress as failed, because a listener has ended the process. Called on any thread. */
    protected void reportExit() {}

    /** Returns whether the application is being given a change right now. Called on any thread. */
    protected boolean isApplying() {
        return false;
    }
}
