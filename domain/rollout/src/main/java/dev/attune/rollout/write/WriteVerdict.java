package dev.attune.rollout.write;

import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.Response;
import java.util.List;
import java.util.Set;

/**
 * The next step of a checked write.
 *
 * @param reason why it is refused or rolled back; for {@code PUBLISH}, what was not checked; otherwise the applications that have left unconfirmed
 * @param tally the responses on which the verdict is based
 * @param unconfirmed for {@code HAND_OVER}, the applications that still have to confirm the write
 */
public record WriteVerdict(Kind kind, String reason, FleetTally tally, Set<String> unconfirmed) {
    /** Creates a verdict that leaves no confirmation open. */
    public WriteVerdict(Kind kind, String reason, FleetTally tally) {
        this(kind, reason, tally, Set.of());
    }

    /** Returns the record of an open write with what this verdict has left for its rollout. */
    public RolloutRecord narrow(RolloutRecord write) {
        List<String> vanished = tally.others().stream()
                .filter(Response::hasVanished)
                .map(Response::application)
                .filter(unconfirmed::contains)
                .distinct()
                .toList();
        Strategy rest = ((Strategy.Checked) write.plan().strategy())
                .afterVote(unconfirmed)
                .withVanished(vanished);
        return write.withPlan(write.plan().withStrategy(rest)).withReason(reason);
    }

    /** What the writer's node must do. */
    public enum Kind {
        /** Store only an audit record. */
        REFUSE,
        /** Commit the write. If an instance has accepted it, lock its files, and store how to undo it and who must confirm it. */
        PUBLISH,
        /** Unlock the files, and report success. */
        RELEASE,
        /** Return the files to their earlier releases. */
        ROLL_BACK,
        /** Pass the write on to a rollout, because its outcome is still open. */
        HAND_OVER
    }
}
