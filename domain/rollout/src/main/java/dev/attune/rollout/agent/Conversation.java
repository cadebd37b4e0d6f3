package dev.attune.rollout.agent;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What was said about one rollout on one subscription. */
final class Conversation {
    private @Nullable Directive asked;
    private @Nullable Answer answer;
    private boolean accepted;
    private boolean applied;
    // The cause, if the subscription abstained in its last vote.
    private @Nullable String abstention;

    /**
     * The directive to send for {@code wanted}, if it was not sent already. A subscription that has not accepted the
     * value itself is asked for that before it is asked to hold it: another process of the same id may have voted.
     */
    Optional<Directive> due(Directive wanted) {
        if (wanted.kind() == Directive.Kind.CONFIRM && applied) return Optional.empty();
        // Asking for the vote again would replace the refusal before it is stored.
        if (wanted.kind() == Directive.Kind.STAGE
                && answerTo(wanted)
                        .filter(given -> Strength.isRefusal(given.kind()))
                        .isPresent()) return Optional.empty();
        boolean first = wanted.kind() == Directive.Kind.STAGE && !accepted;
        Directive next = first
                ? new Directive(
                        Directive.Kind.PREPARE, wanted.rollout(), wanted.step(), wanted.revision(), wanted.restarts())
                : wanted;
        if (next.equals(asked)) return Optional.empty();
        asked = next;
        answer = null;
        return Optional.of(next);
    }

    /** Takes an answer; whether it is one to what was asked last (R6). */
    boolean takes(Answer given) {
        if (asked == null || given.step() != asked.step() || !asked.kind().takes(given.kind())) return false;
        if (given.kind() == Answer.Kind.RESTART_NEEDED && asked.restarts() == RestartScope.NONE) return false;
        // An instance that abstained has accepted nothing that it could write to disk.
        if (asked.kind() == Directive.Kind.STAGE && abstention != null) given = Answer.abstain(asked, abstention);
        // The weaker of two answers stays: who refused once has refused.
        if (answer != null && Strength.of(answer.kind()) <= Strength.of(given.kind())) return true;
        answer = given;
        if (asked.kind() == Directive.Kind.PREPARE)
            abstention = given.findAbstention().orElse(null);
        applied |= given.kind() == Answer.Kind.APPLIED;
        accepted = given.kind() == Answer.Kind.ACCEPTED || (accepted && !Strength.isRefusal(given.kind()));
        return true;
    }

    /** What was answered at {@code step}, if anything that is to be stored was. */
    Optional<Answer> answerTo(Directive wanted) {
        if (answer == null || asked == null || asked.step() != wanted.step()) return Optional.empty();
        // A vote that was repeated to be able to hold the value is stored only when it is a no.
        boolean early = asked.kind() != wanted.kind() && !Strength.isRefusal(answer.kind());
        return early ? Optional.empty() : Optional.of(answer);
    }
}
