package dev.attune.services.subscribe;

import dev.attune.model.rollout.Directive;
import org.jspecify.annotations.Nullable;

/**
 * A directive that a subscriber has not been sent yet.
 *
 * @param proposal the content to vote on; null if it is stored with a rollout, or if the directive is no vote
 * @param unaffected runs instead of sending the directive if the proposal changes nothing for the subscriber
 */
record OwedDirective(Directive directive, @Nullable ProposedWrite proposal, Runnable unaffected) {
    OwedDirective(Directive directive) {
        this(directive, null, () -> {});
    }

    /** Returns the one of two directives of a rollout that has the later step. */
    static OwedDirective later(OwedDirective one, OwedDirective other) {
        return one.directive.step() > other.directive.step() ? one : other;
    }
}
