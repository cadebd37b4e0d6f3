package dev.attune.tuning.decision;

import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ValueRange;
import java.util.List;

/**
 * One policy's claim on a key that several policies tune.
 *
 * @param policy the policy's name
 * @param acts whether it may change the key, automatically or after approval, rather than only recommend
 * @param priority the highest priority owns the key; on a tie, the first policy by name
 * @param safest whether the policy uses {@code combine: safest}
 * @param wish its latest proposal; the current value if it proposes no change; empty if it has not been evaluated yet
 */
public record Claim(String policy, boolean acts, int priority, boolean safest, Setting wish) {
    /**
     * Returns the policy that prevents this one from applying its proposal; empty if there is none.
     *
     * @param others the claims of the other policies on the same key
     * @param relief the safe direction of the key
     */
    public String findConflict(List<Claim> others, ValueRange.Relief relief) {
        for (Claim other : others) {
            if (!other.acts || other.policy.equals(policy)) continue;
            if (safest && other.safest) {
                if (other.saferThan(wish, relief)) return other.policy + ", which wants " + other.wish.text();
            } else if (other.owns(this)) {
                return other.policy;
            }
        }
        return "";
    }

    /** A policy that combines by priority beats one that combines by safety. Then the priority and the name decide. */
    private boolean owns(Claim other) {
        if (safest != other.safest) return !safest;
        if (priority != other.priority) return priority > other.priority;
        return policy.compareTo(other.policy) < 0;
    }

    private boolean saferThan(Setting to, ValueRange.Relief relief) {
        if (!wish.isNumber() || !to.isNumber()) return false;
        return relief.sign() < 0 ? wish.number() < to.number() : relief.sign() > 0 && wish.number() > to.number();
    }
}
