package dev.attune.config.release;

import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * The part of a {@link RolloutLock} whose write edits a canary rule. The pointer has the rules of one side of the write, and this has the other.
 *
 * @param applied whether the pointer has the rules with the write
 */
public record RuleSwitch(boolean applied, List<GrayRule> other) {
    public RuleSwitch {
        other = List.copyOf(other);
    }

    RuleSwitch replaceReleases(LongUnaryOperator next) {
        return new RuleSwitch(applied, GrayRule.replaceReleases(other, next));
    }
}
