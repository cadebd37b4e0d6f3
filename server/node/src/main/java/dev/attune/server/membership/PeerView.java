package dev.attune.server.membership;

import dev.attune.consensus.MemberId;
import java.util.Optional;

/**
 * One member's view of another.
 *
 * @param takesPart whether the other member is a voter or a learner
 * @param leader the leader of the queried member; empty if it has none
 * @param peerAddress the address that the queried member has for the other; empty if it has none
 */
public record PeerView(boolean takesPart, Optional<MemberId> leader, String peerAddress) {}
