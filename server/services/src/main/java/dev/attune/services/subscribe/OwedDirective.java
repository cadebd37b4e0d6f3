package dev.attune.services.subscribe;

import dev.attune.model.rollout.Directive;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A directive that a subscriber has not been sent yet.
 *
 * @param proposal the content to vote on; null if it is stored with a rollout, or if the directive is no vote
 * @param unaffected runs instead of sending the directive if its release does not switch the subscriber to other values; null to send it anyway
 * @param commit returns the directive that follows the proposal's update, given its revision; null without a proposal
 */
public record OwedDirective(
        Directive directive,
        @Nullable ProposedWrite proposal,
        @Nullable Runnable unaffected,
        @Nullable LongFunction<Directive> commit) {

    /** Returns the one of two directives of a rollout that has the later step. */
    static OwedDirective later(OwedDirective one, OwedDirective other) {
        return one.directive.step() > other.directive.step() ? one : other;
    }
}
