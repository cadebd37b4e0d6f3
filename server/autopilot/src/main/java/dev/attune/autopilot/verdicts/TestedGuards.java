package dev.attune.autopilot.verdicts;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.health.canary.CanaryJudge.Decision;
import dev.attune.health.canary.CanaryRule;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.instances.guards.GuardQuery.State;
import dev.attune.services.instances.guards.GuardWatch;
import dev.attune.services.instances.traffic.TrafficSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Adds the guards of a team to the decisions about the tests of one protected write. Not thread-safe. */
final class TestedGuards {
    private final TrafficSource traffic;
    private final Map<SignalScope, List<GuardWatch>> watches = new HashMap<>();
    private final Map<SignalScope, Set<String>> lastCanaries = new HashMap<>();
    private final Set<GuardWatch> failed = new HashSet<>();
    private DeliveryDefaults settings = DeliveryDefaults.DEFAULT;

    TestedGuards(TrafficSource traffic) {
        this.traffic = traffic;
    }

    /** Sets the guards, before the first decision. */
    void use(DeliveryDefaults environment) {
        settings = environment;
    }

    /**
     * Returns the decision about a test.
     *
     * @param rest the decision without these guards
     */
    Decision decide(
            RolloutRecord record,
            SignalScope scope,
            Set<String> canaries,
            Decision rest,
            boolean isOverdue,
            long nowMillis) {
        lastCanaries.put(scope, canaries);
        Decision decision = rest;
        for (GuardWatch each : update(record, scope, nowMillis)) {
            Optional<String> gap = each.findGap();
            // Many alerts need longer to fire than a test lasts. One that stays pending keeps the test open, and fails
            // it at its end.
            if (each.isNewlyRaised() && (each.state() == State.FIRING || isOverdue)) {
                failed.add(each);
                decision = combine(decision, Judgement.DOUBT, each.describe());
            } else if (each.isNewlyRaised()) decision = combine(decision, Judgement.WAITING, each.describe());
            else if (gap.isPresent())
                decision = combine(
                        decision,
                        !failed.contains(each)
                                ? Judgement.NOT_JUDGED
                                : isOverdue ? Judgement.UNTESTED : Judgement.WAITING,
                        gap.get());
        }
        return decision;
    }

    /** Returns the decision while the value is withdrawn. Alerts lag, and one that still fires would fail the next test too. */
    Decision awaitRecovery(RolloutRecord record, SignalScope scope, Decision rest, long withdrawnStep, long nowMillis) {
        boolean isOverdue = traffic.steps().at(nowMillis) - withdrawnStep >= CanaryRule.RECOVERY_STEPS;
        Decision decision = rest;
        for (GuardWatch each : update(record, scope, nowMillis))
            if (each.isNewlyRaised() || (failed.contains(each) && !each.stays(State.QUIET)))
                decision = combine(decision, isOverdue ? Judgement.UNTESTED : Judgement.WAITING, each.describe());
        return decision;
    }

    private List<GuardWatch> update(RolloutRecord record, SignalScope scope, long nowMillis) {
        // A new leader must not take the effect of the first test for an older one.
        long writeMillis = record.isSecondTest()
                ? record.times().createdMillis()
                : record.times().phaseMillis();
        List<GuardWatch> own = watches.computeIfAbsent(
                scope,
                _ -> settings.listGuards(scope.application()).stream()
                        .map(each -> new GuardWatch(each, writeMillis))
                        .toList());
        InstanceScope application = new InstanceScope(scope.environment(), scope.application());
        for (GuardWatch each : own)
            each.update(
                    query -> traffic.poll(application, query, nowMillis),
                    lastCanaries.getOrDefault(scope, Set.of()),
                    traffic.steps().at(nowMillis));
        return own;
    }

    private static Decision combine(Decision rest, Judgement own, String reason) {
        if (own == Judgement.NOT_JUDGED && rest.result() == own)
            return new Decision(own, rest.reason() + "; " + reason);
        return own.compareTo(rest.result()) > 0 ? new Decision(own, reason) : rest;
    }
}
