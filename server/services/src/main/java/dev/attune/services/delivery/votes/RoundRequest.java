package dev.attune.services.delivery.votes;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.config.release.RolloutLock;
import dev.attune.model.Bytes;
import dev.attune.model.rollout.RestartScope;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.services.instances.subscribe.ProposedWrite;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Advances a round on one node to a step, and waits briefly for new responses. Idempotent. It travels between versions,
 * so its fields must stay compatible.
 *
 * @param proposal null once the node has the round
 */
record RoundRequest(Header header, @Nullable ProposedWrite proposal) {
    /** The step to advance to. */
    enum Step {
        PREPARE,
        DRY_RUN,
        COMMIT,
        /** Ends a round whose write was not published. */
        ABORT,
        /** Ends a round whose write was published. */
        END
    }

    /**
     * @param round identifies the round on all nodes
     * @param revision the instances get every update up to this revision first
     * @param seenVersion the version of the node's last tally in this step; 0 for none
     */
    record Header(UUID round, Step step, InstanceScope scope, long revision, RestartScope restarts, long seenVersion) {}

    /** Returns the number of a round's write, which takes the place of a rollout's number in locks and directives. It fits a JSON double. */
    static long toNumber(UUID round) {
        return RolloutLock.FIRST_WRITE + Math.floorMod(round.getLeastSignificantBits(), 1L << 52);
    }

    Bytes encode() {
        Encoder out = new Encoder().bytes(Records.write(header)).bool(proposal != null);
        if (proposal != null) proposal.write(out);
        return out.toBytes();
    }

    static RoundRequest decode(Bytes message) {
        Decoder in = new Decoder(message);
        Header header = Records.read(in.bytes(), Header.class);
        return new RoundRequest(header, in.bool() ? ProposedWrite.read(in, header.revision) : null);
    }
}
