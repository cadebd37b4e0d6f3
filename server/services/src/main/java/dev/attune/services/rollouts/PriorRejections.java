package dev.attune.services.rollouts;

import dev.attune.config.instance.InstanceRecord;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.subscribe.SharedUpdate;
import dev.attune.services.subscribe.SubscriptionMessage;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Ignores the veto of an instance that rejects a release for the same reason as it rejected its configuration before:
 * the release did not make it worse. The node decides this from the instance's reports, so it works for every client.
 * One for each subscription. Thread-safe.
 */
final class PriorRejections {
    // An instance that never responds must not fill the memory. The oldest directives keep their veto.
    private static final int UNANSWERED_MAX = 512;

    private final InstanceRegistry.Entry entry;
    private final Map<Long, Asked> unanswered = new LinkedHashMap<>();
    private Set<String> beforeLastUpdate = Set.of();
    private boolean updated;

    /** A directive, and the reasons that the instance had reported before it saw the directive's release. */
    private record Asked(Directive directive, Set<String> reasons) {}

    PriorRejections(InstanceRegistry.Entry entry) {
        this.entry = entry;
    }

    /** Call this before a message is sent to the instance. */
    void beforeSending(SubscriptionMessage message) {
        if (message instanceof SharedUpdate) beforeUpdate();
        else if (message instanceof SubscriptionMessage.Directed directed) beforeDirective(directed.directive());
    }

    synchronized void beforeUpdate() {
        // A rejection that is reported on connecting may be that of the release in progress.
        beforeLastUpdate = updated ? listReasons() : Set.of();
        updated = true;
    }

    synchronized void beforeDirective(Directive directive) {
        // Only a vote precedes its release. Other directives follow the update, whose own rejection may be reported by
        // now.
        Set<String> reasons = directive.kind().carriesUpdate() ? listReasons() : beforeLastUpdate;
        unanswered.remove(directive.rollout());
        if (reasons.isEmpty()) return;
        if (unanswered.size() == UNANSWERED_MAX)
            unanswered.remove(unanswered.keySet().iterator().next());
        unanswered.put(directive.rollout(), new Asked(directive, reasons));
    }

    /** Returns an abstention in place of a rejection that is older than the release, and any other response unchanged. */
    synchronized Answer excuse(Answer answer) {
        Asked asked = unanswered.get(answer.rollout());
        if (asked == null || asked.directive.step() != answer.step()) return answer;
        unanswered.remove(answer.rollout());
        boolean prior = answer.kind() == Answer.Kind.REJECTED
                && asked.reasons.contains(answer.reason())
                && listReasons().contains(answer.reason());
        return prior
                ? Answer.abstain(asked.directive, "it already rejects the current release: " + answer.reason())
                : answer;
    }

    /** Returns why the instance rejects the releases that it has. */
    private Set<String> listReasons() {
        InstanceRecord status = entry.status().orElse(null);
        if (status == null) return Set.of();
        Set<String> reasons = new HashSet<>();
        status.states().forEach((file, state) -> {
            boolean rolledBack = status.offered().getOrDefault(file, Long.MAX_VALUE) < state.release();
            if (!state.applied() && !rolledBack) reasons.add(state.reason());
        });
        return Set.copyOf(reasons);
    }
}
