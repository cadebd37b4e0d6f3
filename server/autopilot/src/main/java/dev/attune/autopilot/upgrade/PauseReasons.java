package dev.attune.autopilot.upgrade;

import dev.attune.autopilot.tuning.engine.TuningServices;
import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.health.guards.GuardSpec;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ThresholdController;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.decision.OnMissing;
import dev.attune.tuning.policy.Action;
import dev.attune.tuning.policy.Method;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds what a policy would now do that its compatibility level kept it from. Blocks. */
record PauseReasons(TuningServices services, AppPolicies app, LoadedPolicy policy) {
    /** Returns the reasons, as clauses without values; none if the policy goes on as before. */
    List<String> list(int level) {
        List<String> reasons = new ArrayList<>();
        if (policy.spec().mode().compareTo(Mode.APPROVE) < 0 || !app.canRun(policy)) return reasons;
        if (level < 1 && lacksGain())
            reasons.add("its goal has no gain, so it only recommended, and would now change its key");
        if (level < 1 && isWatchedByGuardsThatOnlyReported())
            reasons.add("its guards only reported, and could now undo its last change");
        if (level < 2 && wasStagedByDefault())
            reasons.add("it names no strategy, so its changes were staged, and would now reach all instances at once");
        if (level < 2 && wantsFlagOff())
            reasons.add("it would turn its flag off, now also against a rollout or a manual change");
        if (level < 4 && isSuspended())
            reasons.add("a deployed or manual value had suspended it, and it would now go on from that value");
        if (level < 4 && holdsLoweredLimit())
            reasons.add("it has lowered a limit, which it would now raise again if its metrics stop");
        return reasons;
    }

    private boolean lacksGain() {
        return policy.spec().method() instanceof Method.ByGoal goal && Double.isNaN(goal.gain()) && !goal.preset();
    }

    private boolean isWatchedByGuardsThatOnlyReported() {
        return findState().map(PolicyState::verifying).isPresent()
                && policy.spec().guards().stream()
                        .anyMatch(each -> each.guard().critical()
                                && (each instanceof GuardSpec.Level || each instanceof GuardSpec.Events));
    }

    /** A switch without guards was always immediate, and a key under a rollout policy is still staged. */
    private boolean wasStagedByDefault() {
        TuningPolicy spec = policy.spec();
        return spec.action().yieldsToRolloutPolicy()
                && !(spec.guards().isEmpty() && spec.method().setsOnlyWords())
                && app.strategyOf(policy) == Action.Strategy.IMMEDIATE;
    }

    /** A policy whose trigger is quiet stays active, because it protects the application as it did. */
    private boolean wantsFlagOff() {
        Optional<Setting> off = policy.spec().offValue();
        return off.isPresent()
                && findValue().filter(value -> !value.sameAs(off.get())).isPresent()
                && findState()
                        .filter(state -> !state.climbs()
                                && state.remembered().threshold().phase() != ThresholdController.Phase.OK)
                        .isPresent();
    }

    /** Any write of the key made the policy pin it, at its next tick. */
    private boolean isSuspended() {
        String expected = findState()
                .filter(state -> state.moving() == null)
                .map(PolicyState::expected)
                .orElse("");
        return app.snapshot()
                        .findPin(policy.id(), policy.key(), services.clock().millis())
                        .filter(ManualOverride::followsWrite)
                        .isPresent()
                || (!expected.isEmpty()
                        && findFile()
                                .filter(file -> file.kind() != ReleaseKind.TUNING)
                                .flatMap(file -> file.setting(policy.key()))
                                .filter(value -> !value.text().equals(expected))
                                .isPresent());
    }

    private boolean holdsLoweredLimit() {
        return policy.spec().rhythm().onMissing().action() == OnMissing.Action.DECLARED
                && findValue()
                        .map(Setting::text)
                        .filter(value -> !value.equals(
                                DeclaredValues.findDeclared(services.reads(), policy.target(), policy.key(), value)))
                        .isPresent();
    }

    private Optional<PolicyState> findState() {
        return app.snapshot().state(policy.id());
    }

    private Optional<TargetFile> findFile() {
        return TargetFile.find(services.cachedPolicies(), app.view(), policy.target());
    }

    private Optional<Setting> findValue() {
        return findFile().flatMap(file -> file.setting(policy.key()));
    }
}
