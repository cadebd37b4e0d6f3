package dev.attune.tuning.decision;

import java.util.List;

/**
 * One policy's claim on a key that several policies tune.
 *
 * @param policy the policy's name
 * @param acts whether it may change the key, automatically or after approval, rather than only recommend
 * @param priority the highest priority owns the key; on a tie, the first policy by name
 */
public record Claim(String policy, boolean acts, int priority) {
    /**
     * Returns the policy that prevents this one from applying its proposal; empty if there is none.
     *
     * @param others the claims of the other policies on the same key
     */
    public String findConflict(List<Claim> others) {
        for (Claim other : others) if (other.acts && other.owns(this)) return other.policy;
        return "";
    }

    private boolean owns(Claim other) {
        return priority == other.priority ? policy.compareTo(other.policy) < 0 : priority > other.priority;
    }
}
