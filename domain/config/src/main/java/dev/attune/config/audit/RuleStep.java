package dev.attune.config.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.release.GrayRule;
import org.jspecify.annotations.Nullable;

/**
 * What a write has made of a canary rule.
 *
 * @param base the release that was current
 * @param before null if the write created the rule
 * @param positionBefore its index among the rules of the file; -1 without it
 * @param after null if the write dropped the rule
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RuleStep(
        long base,
        @Nullable GrayRule before,
        int positionBefore,
        @Nullable GrayRule after,
        int positionAfter) {}
