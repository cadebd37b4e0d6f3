package dev.attune.tuning.guard;

import dev.attune.tuning.control.Setting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of the safety checks for a proposal.
 *
 * @param refusal why the change is refused; null if it is allowed
 * @param detail the details of the refusal
 * @param to the value that may be applied
 * @param clamped how the proposal was limited; empty if it was not
 * @param passed the names of the checks that passed, in order
 * @param state the state of the checks afterwards
 */
public record GuardOutcome(
        @Nullable RefusalReason refusal,
        String detail,
        Setting to,
        String clamped,
        List<String> passed,
        GuardState state) {
    public GuardOutcome {
        passed = List.copyOf(passed);
    }
}
