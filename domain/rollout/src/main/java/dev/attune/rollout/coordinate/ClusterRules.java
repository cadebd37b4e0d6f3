package dev.attune.rollout.coordinate;

/**
 * The rules that depend on the cluster instead of the rollout.
 *
 * @param dropsTargets whether every node can read dropped and replaced targets. Until then, a silent target counts as lost
 * @param silenceRefuses whether a checked rollout is aborted if no instance of an application votes
 * @param countsStarts whether every node counts the processes that start with a release. Until then, any restart may have started one
 * @param awaitsFleet whether the refusals of newcomers count, each application gets a canary, and a restart waits for a starting instance
 */
public record ClusterRules(boolean dropsTargets, boolean silenceRefuses, boolean countsStarts, boolean awaitsFleet) {
    /** The rules of a new cluster. */
    public static final ClusterRules NEWEST = new ClusterRules(true, true, true, true);
}
