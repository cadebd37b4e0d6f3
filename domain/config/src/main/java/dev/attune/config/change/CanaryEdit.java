package dev.attune.config.change;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.GrayRule;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Names;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * What a change does to a canary rule. The content of the edit is the content of the rule.
 *
 * @param rule the rule to set; null to give the content of the existing rule to all instances
 * @param replaced null if the rule may be set whatever has happened to it
 */
public record CanaryEdit(
        String name,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable GrayDraft rule,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Replaced replaced) {
    /**
     * The rule of this name when the change was requested.
     *
     * @param base the release that was current
     * @param rule null if there was none
     */
    public record Replaced(
            long base,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable GrayRule rule) {}

    public CanaryEdit {
        Names.require("rule", name);
    }

    /** Returns one line for reviewers. */
    public String describe() {
        if (rule == null) return "canary rule " + name + ": released to all instances, and removed";
        Audience audience = rule.audience();
        return "canary rule " + name + ": "
                + BigDecimal.valueOf(audience.basisPoints(), 2)
                        .stripTrailingZeros()
                        .toPlainString() + "% of the instances"
                + (audience.applications().isEmpty() ? "" : ", applications " + audience.applications())
                + (audience.addresses().isEmpty() ? "" : ", addresses " + audience.addresses())
                + (audience.labels().isEmpty() ? "" : ", labels " + audience.labels())
                + (rule.position() < 0 ? "" : ", position " + rule.position());
    }
}
