package dev.attune.autopilot.tuning.state;

import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.guard.Budget;
import dev.attune.tuning.policy.Action;
import dev.attune.tuning.policy.Method;
import dev.attune.tuning.policy.RolloutPolicy;
import java.util.Optional;

/** A policy with its application and its stored state, as they were read. */
public record PolicyContext(AppPolicies app, LoadedPolicy policy, PolicyState state) {
    public TuningSnapshot snapshot() {
        return app.snapshot();
    }

    public AppView view() {
        return app.view();
    }

    public String key() {
        return policy.key();
    }

    /** Returns the rollout policy that covers the key. */
    public Optional<RolloutPolicy> rolloutPolicy() {
        return app.findRolloutPolicy(policy);
    }

    /** Returns how a change reaches the instances. */
    public Action.Strategy strategy() {
        return app.strategyOf(policy);
    }

    /** Returns the approvals of the strictest application that gets the key. */
    public int approvals() {
        return app.approvals().getOrDefault(policy.id().name(), view().rules().approvalsOf(view().application()));
    }

    /** Returns the value that turns the policy's feature off, if approvals or a freeze hold that back and the policy may skip them. */
    public Optional<Setting> emergencyValue(long nowMillis) {
        EnvironmentSettings rules = view().rules();
        boolean restricted = approvals() > 0 || rules.freeze(nowMillis).isPresent();
        boolean granted = rules.emergencyPolicies()
                .contains(policy.id().application() + "/" + policy.id().name());
        return policy.spec().offValue().filter(value -> restricted && granted);
    }

    public Budget applicationBudget(long nowMillis) {
        return snapshot()
                .budget(
                        TuneKeys.budget(view().environment(), view().application()),
                        view().rules().tuning().applicationChangesPerHour(),
                        nowMillis);
    }

    public Budget environmentBudget(long nowMillis) {
        return snapshot()
                .budget(
                        TuneKeys.budget(view().environment()),
                        view().rules().tuning().changesPerHour(),
                        nowMillis);
    }

    /** Returns why most instances do not use the key's new value; empty if they may. A flag may be read only much later. */
    public String notInEffect() {
        return view().notInEffect(policy.target(), key(), !(policy.spec().method() instanceof Method.ByThreshold));
    }
}
