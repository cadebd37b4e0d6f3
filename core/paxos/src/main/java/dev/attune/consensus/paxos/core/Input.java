package dev.attune.consensus.paxos.core;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.MembershipChange;
import dev.attune.consensus.paxos.message.Message;
import dev.attune.consensus.paxos.quorum.Configuration;
import java.util.List;

/** An input to the core. Ids are positive, assigned by the host, and returned in effects. */
public sealed interface Input {
    /** Time passes. {@code nowMillis} is from any monotonic clock; safety does not depend on it (G3). */
    record Tick(long nowMillis) implements Input {}

    /** A message arrived; it may be late, repeated or out of order. */
    record Received(MemberId from, Message message) implements Input {}

    /** An established connection to {@code member} closed: a hint that it died. */
    record Disconnected(MemberId member) implements Input {}

    /** Commands to append. The commands of one batch are sent together. */
    record Proposed(List<Proposal> proposals) implements Input {}

    /** All {@link Effects#writes()} of steps up to this one are durable. */
    record Persisted(long step) implements Input {}

    /** Requests the slot from which a local read is linearizable. */
    record ReadRequested(long id) implements Input {}

    /** An operator wants another membership. */
    record ChangeRequested(long id, MembershipChange change) implements Input {}

    /** An operator wants another voter to lead. */
    record TransferRequested(long id, MemberId to) implements Input {}

    /** The member is about to stop: a leader gives up leading and asks the most advanced voter to take over. */
    record Resigned() implements Input {}

    /**
     * A snapshot of the state up to {@code slot} is durable here.
     *
     * @param cutThrough the slot up to which the log may be compacted; at most {@code slot}
     */
    record SnapshotTaken(long slot, long cutThrough) implements Input {}

    /** A peer's snapshot up to {@code slot} is durable here and was restored. */
    record SnapshotInstalled(long slot, Configuration configuration) implements Input {}

    /**
     * A peer has a snapshot up to {@code slot}, in which {@code configuration} is active. This member is a witness, and
     * continues after that snapshot without fetching it.
     */
    record SnapshotSkipped(long slot, Configuration configuration) implements Input {}

    /** One command to append. */
    record Proposal(long id, byte[] command) {}
}
