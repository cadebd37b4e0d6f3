package dev.attune.rollout.write;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the failures that a release may owe to an earlier one. After a failure, a Spring application or an agent tries the failed values
 * again with its next update, and undoes both. It applies the later release once the earlier one is rolled back, so it is asked a second
 * time, and that response counts. One for each subscription. Not thread-safe.
 */
public final class SharedFailures {
    /** The time before the second request, in which the earlier release is rolled back. */
    public static final long PAUSE_MILLIS = 1_000;

    // An instance that never responds must not fill the memory.
    private static final int REQUESTS_MAX = 512;

    private final Map<Long, Sent> requests = new LinkedHashMap<>();
    private String lastFailure = "";

    private record Sent(Directive directive, boolean byStatus, boolean repeated) {}

    /**
     * Records a directive before it is sent.
     *
     * @param byStatus whether {@link ReleaseEvidence} takes its result from the status, so that a failure names a key of this release
     */
    public void asked(Directive directive, boolean byStatus) {
        boolean repeated = isOpen(directive);
        requests.remove(directive.rollout());
        if (directive.kind() != Directive.Kind.COMMIT) return;
        if (requests.size() == REQUESTS_MAX)
            requests.remove(requests.keySet().iterator().next());
        requests.put(directive.rollout(), new Sent(directive, byStatus, repeated));
    }

    /** Returns the directive to send again after the pause, if it {@link #isOpen} then. If there is none, the response counts. */
    public Optional<Directive> findRepeat(Answer answer) {
        Sent sent = requests.get(answer.rollout());
        if (sent == null || sent.directive.step() != answer.step()) return Optional.empty();
        if (answer.kind() == Answer.Kind.FAILED) {
            if (!sent.repeated && hasLastCause(answer.reason(), sent.byStatus)) return Optional.of(sent.directive);
            lastFailure = answer.reason();
        }
        requests.remove(answer.rollout());
        return Optional.empty();
    }

    /** Returns whether a directive is the last of its rollout, and has no response that counts. */
    public boolean isOpen(Directive directive) {
        Sent sent = requests.get(directive.rollout());
        return sent != null && sent.directive.equals(directive);
    }

    /** A reason starts with the failed key and a colon. */
    private boolean hasLastCause(String reason, boolean byStatus) {
        if (lastFailure.isEmpty()) return false;
        if (!byStatus) return reason.equals(lastFailure);
        return !reason.endsWith(lastFailure) && reason.endsWith(lastFailure.substring(lastFailure.indexOf(':') + 1));
    }
}
