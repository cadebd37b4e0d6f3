package dev.attune.consensus.paxos;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.paxos.message.Ballot;
import dev.attune.consensus.paxos.message.Message;
import dev.attune.model.wire.MalformedException;

/**
 * Validates a peer's messages before they reach the core. A sender must own the ballot that it proposes in, and a round
 * must be one that elections could have reached.
 */
final class PeerMessageValidator {
    /** How far ahead a round may be: more than years of elections, far less than what would exhaust rounds. */
    static final long ROUND_LEAD_MAX = 1L << 32;

    private PeerMessageValidator() {}

    static Message check(MemberId from, Message message, MemberId self, long round) {
        if (from.equals(self)) throw new MalformedException("sender: this member itself");
        if (message instanceof Message.Accept accept) requireOwner(from, accept.ballot(), round);
        else if (message instanceof Message.Prepare prepare) requireOwner(from, prepare.ballot(), round);
        else if (message instanceof Message.TakeOver take) requireOwner(from, take.ballot(), round);
        else if (message instanceof Message.Probe probe) requireOwner(from, probe.next(), round);
        else if (message instanceof Message.ProbeReply reply) requirePlausibleRound(reply.promised(), round);
        else if (message instanceof Message.Nack nack) requirePlausibleRound(nack.promised(), round);
        else if (message instanceof Message.RepairAnswer answer) requirePlausibleRound(answer.promised(), round);
        return message;
    }

    private static void requireOwner(MemberId from, Ballot ballot, long round) {
        if (!ballot.owner().equals(from.value()))
            throw new MalformedException("ballot: " + ballot + " is not of " + from);
        requirePlausibleRound(ballot, round);
    }

    private static void requirePlausibleRound(Ballot ballot, long round) {
        if (ballot.round() - round > ROUND_LEAD_MAX)
            throw new MalformedException("round: " + ballot.round() + " (expected: near " + round + ")");
    }
}
