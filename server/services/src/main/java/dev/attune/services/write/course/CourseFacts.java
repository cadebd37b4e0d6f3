package dev.attune.services.write.course;

import dev.attune.config.release.RolloutLock;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.rules.FleetTally;
import java.util.List;
import java.util.Optional;

/** What the course of one write depends on, apart from the write itself. Some facts take a query to other nodes; none changes anything. */
public interface CourseFacts {
    /**
     * What the instances say about a write that is only proposed.
     *
     * @param obstacle why no application gets a canary; empty if one does
     * @param reachesNonVoters whether the canary may be a client that does not vote
     */
    record Forecast(FleetTally votes, Optional<String> obstacle, boolean reachesNonVoters) {}

    /** Returns the author of a later write that has set one of its keys while it waited. */
    Optional<String> findOvertaker();

    /** Returns whether the write changes a key that is on a canary, or has waited for that reason. */
    boolean isBlockedOrQueued();

    boolean isBehind(Course.Overlap overlap);

    Optional<RolloutRecord> findTuningStep(List<RolloutLock> locks);

    /** Returns the protected write that holds one of these locks and has yet to pass its tests, unless it is a repair. */
    Optional<RolloutRecord> findLongTest(List<RolloutLock> locks);

    /** Returns a rollout of one of its files, other than a tuning step. */
    Optional<RolloutRecord> findRollout();

    /** Returns false only if the write certainly reaches no voting instance. */
    boolean mayHaveVoters();

    /** Returns whether a file gets another release or other rules. Fails if a base is outdated, or a rollout has locked a key. */
    boolean movesFiles();

    /** Returns whether the write is too large to be proposed to the instances before it is stored. */
    boolean isTooLarge();

    /** Returns why its size or the traffic rules out a test. Fails with {@code OVERLOADED} if only an outage of Prometheus does. */
    Optional<String> findTrafficGap();

    Forecast forecast();
}
