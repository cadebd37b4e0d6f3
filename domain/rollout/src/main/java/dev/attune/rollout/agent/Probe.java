package dev.attune.rollout.agent;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import java.util.Optional;

/**
 * The part of one subscription in the roll calls of staged rollouts. At most one probe is pending, so none pile up for a frozen process.
 * The host numbers the calls from 1, in the order in which it first hears of them. Not thread-safe.
 */
public final class Probe {
    /**
     * The abort of a write that does not exist. Clients of every version respond to it without any effect, on the thread that runs their
     * validators and listeners. A heartbeat would not show that this thread hangs.
     */
    private static final Directive DIRECTIVE = new Directive(Directive.Kind.ABORT, Directive.FIRST_WRITE, 1, 1);

    // The call for which the pending probe was sent; 0 for none.
    private long pending;
    private long confirmed;

    /** Returns the directive to send for a call, if one is due. */
    public Optional<Directive> request(long call) {
        if (pending != 0 || hasResponded(call)) return Optional.empty();
        pending = call;
        return Optional.of(DIRECTIVE);
    }

    /** Returns whether the client has responded to a probe that was sent after a call had begun. */
    public boolean hasResponded(long call) {
        return confirmed >= call;
    }

    /** Records a response of the client. Returns false if it belongs to a rollout or a write instead. */
    public boolean accept(Answer answer) {
        if (answer.rollout() != DIRECTIVE.rollout()) return false;
        confirmed = Math.max(confirmed, pending);
        pending = 0;
        return true;
    }
}
