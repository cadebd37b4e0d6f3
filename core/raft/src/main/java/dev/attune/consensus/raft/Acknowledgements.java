package dev.attune.consensus.raft;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import dev.attune.consensus.MemberId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Tracks followers that have stored entries without knowing that they are committed, and notifies each with a
 * heartbeat. It is the heartbeat that the library would send later: it names the follower's last acknowledged entry,
 * and needs no response. Thread-safe.
 */
final class Acknowledgements {

    private final LongSupplier committed;
    private final LongSupplier term;
    private final BiConsumer<MemberId, AppendEntriesRequest> send;
    // Guarded by this. Each heartbeat has the commit index that its follower already knows.
    private final Map<MemberId, AppendEntriesRequest> heartbeats = new HashMap<>();

    /** @param send must not block */
    Acknowledgements(LongSupplier committed, LongSupplier term, BiConsumer<MemberId, AppendEntriesRequest> send) {
        this.committed = committed;
        this.term = term;
        this.send = send;
    }

    /** Records that a follower has stored the entries of this request, which must have at least one. */
    synchronized void stored(MemberId follower, AppendEntriesRequest append) {
        long last = append.getPrevLogIndex() + append.getEntriesCount();
        AppendEntriesRequest known = heartbeats.get(follower);
        if (known != null && known.getTerm() >= append.getTerm() && known.getPrevLogIndex() >= last) return;
        heartbeats.put(
                follower,
                AppendEntriesRequest.newBuilder()
                        .setGroupId(append.getGroupId())
                        .setServerId(append.getServerId())
                        .setPeerId(append.getPeerId())
                        .setTerm(append.getTerm())
                        .setPrevLogIndex(last)
                        .setPrevLogTerm(
                                append.getEntries(append.getEntriesCount() - 1).getTerm())
                        .setCommittedIndex(append.getCommittedIndex())
                        .build());
    }

    /** Sends the commit index to the followers that do not know it yet. */
    void announceCommit() {
        // Read the index before the term: a later term may commit entries that differ from the followers'.
        long index = committed.getAsLong();
        announce(index, term.getAsLong());
    }

    private synchronized void announce(long index, long termAfterwards) {
        heartbeats
                .values()
                .removeIf(
                        each -> each.getTerm() != termAfterwards || each.getCommittedIndex() >= each.getPrevLogIndex());
        heartbeats.replaceAll((follower, known) -> {
            if (index <= known.getCommittedIndex()) return known;
            AppendEntriesRequest news =
                    known.toBuilder().setCommittedIndex(index).build();
            send.accept(follower, news);
            return news;
        });
    }
}
