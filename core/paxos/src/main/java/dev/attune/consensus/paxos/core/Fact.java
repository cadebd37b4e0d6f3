package dev.attune.consensus.paxos.core;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.paxos.message.Ballot;
import dev.attune.consensus.paxos.quorum.Configuration;
import dev.attune.model.ErrorCode;
import java.util.Optional;

/** An event that the core reports to its host. */
public sealed interface Fact {
    /**
     * The member's role, promised ballot or known leader changed. A member is {@link PaxosRole#LEADER} only after an
     * entry of its own ballot was chosen, which is among the {@link Effects#chosen()} of the same step.
     *
     * @param ballot the highest promised ballot, which belongs to the leader or a candidate
     */
    record RoleChanged(PaxosRole role, Ballot ballot, Optional<MemberId> leader) implements Fact {}

    /** {@code configuration}, chosen at {@code slot}, is active from the next slot on. */
    record ConfigurationChanged(long slot, Configuration configuration) implements Fact {}

    /** The proposal was certainly not made: NOT_LEADER. */
    record ProposalRefused(long id) implements Fact {}

    /** The proposal was made, and this member cannot determine its outcome. */
    record ProposalUnknown(long id) implements Fact {}

    /** A local read is linearizable once {@code slot} is applied. */
    record ReadReady(long id, long slot) implements Fact {}

    /** No quorum confirmed the read; it may be retried. */
    record ReadRefused(long id) implements Fact {}

    /**
     * The requested membership is active, and a quorum of its members knows that durably. A removed member may now be
     * shut down.
     */
    record ChangeDone(long id) implements Fact {}

    /** Certainly not changed, unless {@code code} is OUTCOME_UNKNOWN. */
    record ChangeRefused(long id, ErrorCode code, String reason) implements Fact {}

    /** The transfer ended because this member is no longer the leader. */
    record TransferDone(long id) implements Fact {}

    /** The transfer was refused or timed out, and this member's role is unchanged. */
    record TransferRefused(long id, ErrorCode code, String reason) implements Fact {}

    /**
     * {@code peer} needs chosen entries from {@code from} on that are not in memory: send it {@link
     * dev.attune.consensus.paxos.message.Message.Learn} from the log, or a snapshot if the log was compacted.
     */
    record CatchUpWanted(MemberId peer, long from) implements Fact {}

    /** A state of interest was reached. Tests use this to measure their coverage. */
    record Reached(CoverageMarker marker) implements Fact {}
}
