package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.AppView;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.ManualValue;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.Claim;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.decision.Outcome;
import dev.attune.tuning.guard.GuardFacts;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The inputs of one policy iteration apart from metrics: whether a tick is due, the effective mode, and the inputs of
 * the safety checks.
 *
 * @param emergency whether the policy may bypass the approvals and freezes of its environment
 * @param urgent whether its next change turns a flag off, which waits for no rollout
 */
record GuardInputs(TuningServices services, PolicyContext at, long nowMillis, boolean emergency, boolean urgent) {

    GuardInputs(TuningServices services, PolicyContext at, long nowMillis) {
        this(services, at, nowMillis, false, false);
    }

    /** Returns the inputs for a key with this value. Turning a flag on again is no emergency. */
    GuardInputs forValue(Setting current) {
        return new GuardInputs(
                services,
                at,
                nowMillis,
                at.emergencyValue(nowMillis).filter(off -> !off.sameAs(current)).isPresent(),
                at.policy()
                        .spec()
                        .offValue()
                        .filter(off -> !off.sameAs(current))
                        .isPresent());
    }

    /** Returns whether the current tick has no decision yet. */
    boolean due() {
        TuningPolicy spec = at.policy().spec();
        PolicyState state = at.state();
        DecisionEntry.Said last = state.last();
        boolean wasOff = last != null && last.outcome().equals(Outcome.OFF.name());
        if (spec.mode() == Mode.OFF && wasOff) return false;
        long tickMillis = spec.rhythm().tickMillis();
        return state.number() == 0 || nowMillis / tickMillis > state.atMillis() / tickMillis;
    }

    /** Returns the effective mode. In an environment that requires approvals, automatic changes need them too. */
    Mode mode() {
        Mode mode = at.policy().spec().mode();
        return mode == Mode.AUTO && !emergency && at.approvals() > 0 ? Mode.APPROVE : mode;
    }

    /** Returns why the leader has not collected enough metrics yet; empty if it has. */
    String describeWarmUp() {
        long ready = services.signals().sinceMillis();
        if (ready == Long.MAX_VALUE) return "this node stores no metrics";
        long warm = ready + at.policy().spec().warmUpMillis();
        return nowMillis >= warm ? "" : "the leader is new, and listens for " + (warm - nowMillis) / 1_000 + " s more";
    }

    /**
     * Returns the inputs of the safety checks, except for the owner of the key.
     *
     * @param handPin the pin to create if a user has changed a key
     */
    GuardFacts facts(Optional<ManualOverride> handPin, GuardFacts.Binding binding) {
        TuningSnapshot snapshot = at.snapshot();
        AppView view = at.view();
        LoadedPolicy policy = at.policy();
        String frozen = policy.spec().frozen(nowMillis);
        if (frozen.isEmpty() && !emergency) frozen = view.frozen(nowMillis);
        String pinned = pinned();
        if (pinned.isEmpty()) pinned = handPin.map(ManualOverride::words).orElse("");
        int inFlight = 0;
        int inEnvironment = 0;
        for (Map.Entry<PolicyId, PolicyState> each : snapshot.states().entrySet()) {
            PolicyId other = each.getKey();
            boolean near = other.environment().equals(view.environment()) && !other.equals(policy.id());
            if (!near || !each.getValue().hasChangeInProgress()) continue;
            inEnvironment++;
            if (other.application().equals(view.application())) inFlight++;
        }
        boolean full = inEnvironment >= view.rules().tuning().changesInProgress();
        String busy = urgent ? "" : services.describeLock(at);
        if (busy.isEmpty() && !urgent) busy = new DecreaseCheck(services, at, nowMillis).describeWait();
        return GuardFacts.none(nowMillis)
                .withOverrides(snapshot.killed(policy.id(), nowMillis), pinned, frozen)
                .binding(binding)
                .withConcurrentChanges(busy, "", inFlight, full ? GuardFacts.ENVIRONMENT_FULL : 0)
                .budgets(at.applicationBudget(nowMillis), at.environmentBudget(nowMillis));
    }

    /** Describes the pin on the policy's key; empty if there is none. */
    private String pinned() {
        return at.snapshot().pinned(at.policy().id(), at.key(), nowMillis);
    }

    /** Returns a pin if a user has overridden a key that a policy tunes. It never replaces a pin that a user has set. */
    Optional<ManualOverride> handPin(TargetFile target, String key) {
        Optional<ManualOverride> pin = at.snapshot().findPin(at.policy().id(), key, nowMillis);
        if (pin.isPresent() && !pin.get().followsWrite()) return Optional.empty();
        return target.setting(key)
                .filter(value ->
                        ManualValue.suspendsTuning(services.reads(), target.file(), key, value.text(), nowMillis))
                .map(value -> createPin(target.author(), target, value));
    }

    /** Returns a pin if a user has set the key to the value that it had. That may make no release, so the author is unknown. */
    Optional<ManualOverride> pinUnchanged(TargetFile target, Setting current) {
        String key = at.policy().key();
        boolean isSet = at.policy().spec().offValue().isEmpty()
                && pinned().isEmpty()
                && ManualValue.suspendsTuning(services.reads(), target.file(), key, current.text(), nowMillis)
                && DeclaredValues.findDeclared(services.reads(), target.file(), key, current.text())
                        .equals(current.text());
        return isSet ? Optional.of(createPin("a user", target, current)) : Optional.empty();
    }

    private ManualOverride createPin(String author, TargetFile target, Setting value) {
        return ManualOverride.afterWrite(author, nowMillis, nowMillis + ManualValue.PIN_MILLIS)
                .holding(target.file(), value.text());
    }

    /** Returns the policy that takes precedence over this one's proposal for a key; empty if there is none. */
    String owner(String key) {
        LoadedPolicy policy = at.policy();
        List<Claim> others = new ArrayList<>();
        for (LoadedPolicy each : at.app().tuning()) {
            boolean same =
                    each.target().equals(policy.target()) && each.spec().keys().contains(key);
            if (!same || each.id().equals(policy.id())) continue;
            others.add(claim(each));
        }
        return claim(policy).findConflict(others);
    }

    private static Claim claim(LoadedPolicy of) {
        return new Claim(
                of.id().name(),
                of.spec().mode().compareTo(Mode.APPROVE) >= 0,
                of.spec().action().priority());
    }
}
