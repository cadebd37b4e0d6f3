package dev.attune.tuning.policy;

import dev.attune.health.guards.GuardSpec;
import java.util.List;

/**
 * Defines how every change of some keys is rolled out, including manual changes.
 *
 * @param keys patterns in which {@code *} matches any characters
 * @param stages sorted by ascending size
 * @param stageMillisMin the minimum time for which a stage is monitored
 * @param deadlineMillis the time after which an inconclusive stage ends
 * @param bakeMillis how long all instances are monitored at the end
 * @param rollBackWhenInconclusive whether to roll back at the deadline rather than wait for a user
 * @param guardsFrom the tuning policy whose guards are used
 * @param guards the policy's own guards
 * @param restart whether the rollout restarts the instances on which a changed key is not live
 */
public record RolloutPolicy(
        Metadata metadata,
        List<String> keys,
        List<Stage> stages,
        long stageMillisMin,
        long deadlineMillis,
        long bakeMillis,
        boolean rollBackWhenInconclusive,
        String guardsFrom,
        List<GuardSpec> guards,
        boolean restart)
        implements Policy {
    public RolloutPolicy {
        keys = List.copyOf(keys);
        stages = List.copyOf(stages);
        guards = List.copyOf(guards);
        if (!guards.isEmpty() && !guardsFrom.isEmpty())
            throw new IllegalArgumentException("guards: with guardsFrom (expected: one of them)");
        if (keys.isEmpty()) throw new IllegalArgumentException("keys: none (expected: at least one pattern)");
        if (stages.isEmpty()) throw new IllegalArgumentException("stages: none (expected: at least one)");
        double share = 0;
        int instances = 0;
        for (Stage stage : stages) {
            if (stage.share() > 0 ? stage.share() <= share : share > 0 || stage.instances() <= instances)
                throw new IllegalArgumentException("stages: not rising (expected: counts, then growing shares)");
            share = stage.share();
            instances = Math.max(instances, stage.instances());
        }
        if (share != 1) throw new IllegalArgumentException("stages: end at " + share + " (expected: 100%)");
        if (deadlineMillis < stageMillisMin)
            throw new IllegalArgumentException("deadline: shorter than minTime (expected: longer)");
    }

    /**
     * How many instances have the new release at the end of a stage.
     *
     * @param instances a number; 0 when a share is given
     * @param share 0..1; 0 when a number is given
     */
    public record Stage(int instances, double share) {
        public Stage {
            if ((instances > 0) == (share > 0) || share > 1 || instances < 0)
                throw new IllegalArgumentException(
                        "stage: " + instances + ", " + share + " (expected: 1.. or 0..100%)");
        }
    }
}
