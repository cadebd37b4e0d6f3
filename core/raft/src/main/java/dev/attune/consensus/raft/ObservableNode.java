package dev.attune.consensus.raft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import dev.attune.consensus.MemberId;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The library's node, with a status that event loops may read. The library's own getters wait for a lock that it holds
 * while it fsyncs a vote or waits for its log. Thread-safe.
 */
final class ObservableNode extends NodeImpl {
    private volatile Observation latest = new Observation(Optional.empty(), 0);

    record Observation(Optional<MemberId> leader, long committedIndex) {}

    ObservableNode(String group, MemberId self) {
        super(group, Peers.of(self));
    }

    /** Returns the current state, or the last one that was observed while the library is changing it. Never blocks. */
    Observation observe() {
        if (!readLock.tryLock()) return latest;
        try {
            return awaitObservation();
        } finally {
            readLock.unlock();
        }
    }

    /** Runs a call that takes the library's read lock: on this thread if that needs no waiting, and otherwise on the executor. */
    void runReading(Runnable call, Executor otherwise) {
        if (!readLock.tryLock()) {
            otherwise.execute(call);
            return;
        }
        try {
            call.run();
        } finally {
            readLock.unlock();
        }
    }

    /** Returns whether the library is changing its state, possibly on disk. Never blocks. */
    boolean isChanging() {
        if (!readLock.tryLock()) return true;
        readLock.unlock();
        return false;
    }

    /** Returns the current state. May wait for the disk. */
    Observation awaitObservation() {
        readLock.lock();
        try {
            PeerId leader = getLeaderId();
            Observation now = new Observation(
                    leader == null || leader.isEmpty() ? Optional.empty() : Optional.of(Peers.member(leader)),
                    getNodeState().isActive() ? getLastCommittedIndex() : 0);
            latest = now;
            return now;
        } finally {
            readLock.unlock();
        }
    }
}
