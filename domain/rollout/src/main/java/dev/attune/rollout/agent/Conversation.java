package dev.attune.rollout.agent;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The last directive and response for one rollout on one subscription. */
final class Conversation {
    private @Nullable Directive asked;
    private @Nullable Answer answer;
    private boolean accepted;
    private boolean applied;
    // The cause, if the subscription abstained in its last vote.
    private @Nullable String abstention;

    /**
     * Returns the directive to send for {@code wanted}, unless it was already sent. A subscription must accept the
     * value itself before it is asked to store it, because the recorded vote may be from another process with the same
     * id.
     */
    Optional<Directive> due(Directive wanted) {
        if (wanted.kind() == Directive.Kind.CONFIRM && applied) return Optional.empty();
        // Asking for the vote again would replace the refusal before it is stored.
        if (wanted.kind() == Directive.Kind.STAGE
                && findResponse(wanted)
                        .filter(given -> AnswerRanking.isRefusal(given.kind()))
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

    /** Records a response. Returns false if it does not match the last directive (R6). */
    boolean takes(Answer given) {
        if (asked == null || given.step() != asked.step() || !asked.kind().takes(given.kind())) return false;
        if (given.kind() == Answer.Kind.RESTART_NEEDED && asked.restarts() == RestartScope.NONE) return false;
        // An instance that abstained has accepted nothing that it could write to disk.
        if (asked.kind() == Directive.Kind.STAGE && abstention != null) given = Answer.abstain(asked, abstention);
        // The weaker of two responses is retained, so a refusal cannot be withdrawn.
        if (answer != null && AnswerRanking.of(answer.kind()) <= AnswerRanking.of(given.kind())) return true;
        answer = given;
        if (asked.kind() == Directive.Kind.PREPARE)
            abstention = given.findAbstention().orElse(null);
        applied |= given.kind() == Answer.Kind.APPLIED;
        accepted = given.kind() == Answer.Kind.ACCEPTED || (accepted && !AnswerRanking.isRefusal(given.kind()));
        return true;
    }

    /** Returns the response for the step of {@code wanted}, if there is one to store. */
    Optional<Answer> findResponse(Directive wanted) {
        if (answer == null || asked == null || asked.step() != wanted.step()) return Optional.empty();
        // A vote that was repeated before storing the value on disk is recorded only if it is a refusal.
        boolean early = asked.kind() != wanted.kind() && !AnswerRanking.isRefusal(answer.kind());
        return early ? Optional.empty() : Optional.of(answer);
    }
}
