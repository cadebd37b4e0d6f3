package dev.attune.config.release;

import dev.attune.model.config.Audience;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.Names;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;

/**
 * A canary (gray) rule, which serves another release of a file to some instances. The rules of a file are ordered, and
 * the first match wins.
 *
 * @param name unique within the file
 * @param audience the instances that get the release
 * @param release the release number
 * @param salt the hash salt that selects a percentage of instances; it stays the same when the percentage grows
 */
public record GrayRule(String name, Audience audience, long release, String salt) {
    public GrayRule {
        Names.require("rule", name);
        if (release < 1) throw new IllegalArgumentException("release: " + release + " (expected: >= 1)");
    }

    static List<GrayRule> replaceReleases(List<GrayRule> rules, LongUnaryOperator next) {
        return rules.stream()
                .map(each -> new GrayRule(each.name, each.audience, next.applyAsLong(each.release), each.salt))
                .toList();
    }

    /** Returns the release of the first rule that matches an instance. */
    static OptionalLong select(List<GrayRule> rules, InstanceSpec instance) {
        for (GrayRule rule : rules)
            if (rule.audience.matches(instance, rule.salt)) return OptionalLong.of(rule.release);
        return OptionalLong.empty();
    }
}
