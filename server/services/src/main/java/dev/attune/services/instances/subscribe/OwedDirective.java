package dev.attune.services.instances.subscribe;

import dev.attune.model.rollout.Directive;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A directive that a subscriber has not been sent yet.
 *
 * @param proposal the content to vote on; null if it is stored with a rollout, or if the directive is no vote
 * @param unaffected runs instead of sending the directive if its release does not switch the subscriber to other values; null to send it anyway
 * @param commit returns the directive that follows the proposal's update, given its revision; null without a proposal
 * @param unsupported runs instead of sending a proposal that affects the subscriber; null unless its client does not know the directive
 */
public record OwedDirective(
        Directive directive,
        @Nullable ProposedWrite proposal,
        @Nullable Runnable unaffected,
        @Nullable LongFunction<Directive> commit,
        @Nullable Runnable unsupported) {

    /** Creates a directive whose release, if it has one, is stored. */
    public OwedDirective(Directive directive, @Nullable Runnable unaffected) {
        this(directive, null, unaffected, null, null);
    }

    /** Returns the one of two directives of a rollout that has the later step. */
    static OwedDirective later(OwedDirective one, OwedDirective other) {
        return one.directive.step() > other.directive.step() ? one : other;
    }

    /** Returns whether the directive belongs to a checked write that is published, or to the rollout that has taken it over. */
    boolean followsVote() {
        return unaffected != null || directive.rollout() >= Directive.FIRST_WRITE;
    }
}
