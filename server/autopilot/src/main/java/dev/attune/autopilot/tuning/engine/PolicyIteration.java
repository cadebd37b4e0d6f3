package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.LeaderTerm;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.health.guards.ImmediateChangeEvaluator;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.work.Period;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.TuningRecord;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.Steps;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ThresholdController;
import dev.attune.tuning.decision.Memory;
import dev.attune.tuning.decision.OnMissing;
import dev.attune.tuning.decision.Tick;
import dev.attune.tuning.policy.Method;
import dev.attune.tuning.policy.PolicyInputs;
import dev.attune.tuning.policy.StepHarm;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One iteration of a policy. It records a rollout that has ended, concludes the verification of a
 * change, or makes a decision if a tick is due. It does at most one of these, each in one transaction that is
 * conditional on its inputs.
 */
final class PolicyIteration {
    /** A window ends up to two steps in the past, and an instance needs another to report a rollback. */
    private static final int LAG_STEPS = 3;

    private final TuningServices services;
    private final LeaderTerm leadership;
    private final PolicyContext at;
    private final LoadedPolicy policy;
    private final long now;
    private final GuardInputs guardInputs;
    private final RecentCanaries canaries;

    PolicyIteration(
            TuningServices services,
            LeaderTerm leadership,
            AppPolicies app,
            LoadedPolicy policy,
            RecentCanaries canaries) {
        this.canaries = canaries;
        this.services = services;
        this.leadership = leadership;
        this.policy = policy;
        this.now = services.clock().millis();
        int perHour = policy.spec().rhythm().changesPerHour();
        PolicyState state = app.snapshot()
                .state(policy.id())
                .map(each -> each.withoutClimb(perHour, now))
                .orElseGet(() -> PolicyState.fresh(Memory.start(perHour, now)));
        this.at = new PolicyContext(app, policy, state);
        this.guardInputs = new GuardInputs(services, at, now);
    }

    void run() {
        DecisionWriter writer = new DecisionWriter(services, at, leadership);
        PolicyState.Moving moving = at.state().moving();
        if (moving != null) {
            writer.settle(moving, now);
            return;
        }
        if (!guardInputs.due() || new DecreaseCheck(services, at, now).conclude(leadership)) return;
        Optional<TargetFile> found = TargetFile.find(services.cachedPolicies(), at.view(), policy.target());
        Optional<Setting> current = found.flatMap(file -> file.setting(policy.key()));
        if (current.isEmpty()) return;
        TargetFile file = found.get();
        Memory memory = recall(file, current.get());
        if (isNewlyDeclared(file, current.get()) || isAdopted(memory, current.get())) {
            writer.startFrom(current.get().text(), file);
            return;
        }
        Seen seen = queryMetrics(file);
        PolicyState.Verifying watched = at.state().verifying();
        if (watched != null) {
            ChangeVerifier.Judgement judgement = ChangeVerifier.evaluate(at, watched, file, seen.verdicts, now);
            if (judgement.isFinal()) {
                writer.conclude(watched, judgement, file, now);
                return;
            }
        }
        PolicyInputs inputs = findHarm(memory).map(seen.inputs::withHarm).orElse(seen.inputs);
        Tick tick = tick(file, current.get(), addDeclared(inputs, file, current.get()));
        writer.decide(
                new DecisionWriter.DueTick(policy.decider(), file, tick, handPin(file, current.get())),
                memory,
                guardInputs.owner(policy.key()));
    }

    /** Returns the policy's memory with the value that is declared now. An incident of a version that recorded none keeps its own. */
    private Memory recall(TargetFile file, Setting current) {
        Memory memory = at.state().remembered();
        if (!memory.threshold().hasFired() && hasRestoredIncident(file))
            return memory.withThreshold(ThresholdController.State.resumed(findDeclared(file, current), now));
        boolean isRecorded = memory.threshold().hasFired()
                && TuningRecord.listFiles(
                                services.reads(),
                                policy.id().environment(),
                                policy.id().application())
                        .contains(file.file());
        return isRecorded ? memory.withDeclared(findDeclared(file, current)) : memory;
    }

    /** A threshold must return from a value that a rollback has restored. Any other policy of the key goes on from there by itself. */
    private boolean hasRestoredIncident(TargetFile file) {
        return at.app().tuning().stream()
                        .filter(each -> each.target().equals(file.file())
                                && each.spec().keys().contains(policy.key()))
                        .allMatch(each -> each.spec().method() instanceof Method.ByThreshold)
                && DeclaredValues.isRestored(services.reads(), file.file(), policy.key());
    }

    /** Returns whether somebody has just declared the value that a threshold had set, which changes nothing in the file. */
    private boolean isAdopted(Memory recalled, Setting current) {
        ThresholdController.State stored = at.state().remembered().threshold();
        return at.state().expected().equals(current.text())
                && recalled.threshold().before().sameAs(current)
                && !stored.before().sameAs(current);
    }

    private PolicyInputs addDeclared(PolicyInputs inputs, TargetFile file, Setting current) {
        if (!(policy.spec().method() instanceof Method.ByGoal)) return inputs;
        Setting declared = findDeclared(file, current);
        // A new leader lacks metrics although they have not stopped.
        boolean returns = policy.spec().rhythm().onMissing().action() == OnMissing.Action.DECLARED
                && guardInputs.describeWarmUp().isEmpty();
        return (returns ? inputs.withFallback(declared) : inputs).withDeclared(declared);
    }

    private Setting findDeclared(TargetFile file, Setting current) {
        return Setting.of(DeclaredValues.findDeclared(services.reads(), file.file(), policy.key(), current.text()));
    }

    /** The results of this iteration's metric queries. */
    private record Seen(PolicyInputs inputs, List<GuardVerdict> verdicts) {}

    private Seen queryMetrics(TargetFile target) {
        TuningPolicy spec = policy.spec();
        PolicyState.Verifying watched = at.state().verifying();
        long changedAt = watched == null ? Long.MIN_VALUE : watched.sinceMillis();
        Facts facts = target.facts(now, changedAt);
        String warmUp = guardInputs.describeWarmUp();
        return services.signals().ask(policy.id().environment(), policy.id().application(), (store, fleet) -> {
            SignalQuery query = new SignalQuery(store, fleet, spec.rhythm().quality(), now);
            // A canary's failures are handled by its rollout. They must not revert a change that works elsewhere.
            SignalQuery checked = watched == null
                    ? query
                    : withoutCanaries(query, changedAt - spec.rhythm().steps().times(LAG_STEPS));
            PolicyInputs inputs = spec.method() instanceof Method.ByGoal
                    ? PolicyInputs.read(spec, checked, query, facts)
                    : readThreshold(query, facts);
            if (!warmUp.isEmpty()) inputs = inputs.withAllMissing(warmUp);
            List<GuardVerdict> verdicts = watched == null
                    ? List.of()
                    : new ImmediateChangeEvaluator(checked, facts, changedAt).evaluate(spec.guards());
            return new Seen(inputs, verdicts);
        });
    }

    /** Returns how the application has got worse since a goal's last change, without the canaries of other writes. */
    private Optional<StepHarm> findHarm(Memory memory) {
        long changedMillis = memory.guards().changedMillis();
        if (!(policy.spec().method() instanceof Method.ByGoal) || changedMillis == Long.MIN_VALUE)
            return Optional.empty();
        Steps steps = policy.spec().rhythm().steps();
        List<String> excluded = canaries.listSince(at.view(), changedMillis - steps.times(LAG_STEPS));
        UnaryOperator<Period> others = all -> excluded.isEmpty()
                ? all
                : all.limitTo(all.instances().names().stream()
                        .filter(each -> !excluded.contains(each))
                        .toList());
        return services.signals()
                .readTraffic(
                        policy.id().environment(),
                        policy.id().application(),
                        log -> StepHarm.find(log, steps.at(changedMillis), others));
    }

    /** A canary's failures must not turn off a feature that works elsewhere. */
    private PolicyInputs readThreshold(SignalQuery query, Facts facts) {
        TuningPolicy spec = policy.spec();
        long skippedMillis = Math.max(0, elapsedMillis() - spec.rhythm().steps().millis());
        long since = now
                - spec.warmUpMillis()
                - skippedMillis
                - spec.rhythm().steps().times(LAG_STEPS);
        return PolicyInputs.read(
                spec,
                spec.offValue().isEmpty() ? query : withoutCanaries(query, since),
                facts,
                at.state().number() == 0 ? 0 : elapsedMillis(),
                at.state().remembered().threshold());
    }

    /** Leaves out the instances that have been canaries since a time, unless all have. */
    private SignalQuery withoutCanaries(SignalQuery query, long sinceMillis) {
        SignalQuery others = query.without(canaries.listSince(at.view(), sinceMillis));
        return others.instanceIds().isEmpty() ? query : others;
    }

    /** Returns the time since the previous tick, without that of a pause. */
    private long elapsedMillis() {
        long tickMillis = policy.spec().rhythm().tickMillis();
        return at.state().number() == 0
                ? tickMillis
                : Math.max(0, Math.min(now - at.state().atMillis(), 2 * tickMillis));
    }

    private Tick tick(TargetFile target, Setting current, PolicyInputs inputs) {
        PolicyState state = at.state();
        String good = state.lastGood().isEmpty() ? current.text() : state.lastGood();
        return new Tick(
                now,
                elapsedMillis(),
                guardInputs.forValue(current).mode(),
                current,
                Setting.of(good),
                policy.spec().offValue().isPresent() ? 1 : at.view().acknowledged(policy.target(), target.release()),
                inputs.signals(),
                guardInputs.forValue(current).facts(handPin(target, current), inputs.binding()));
    }

    private Optional<ManualOverride> handPin(TargetFile target, Setting current) {
        return wasMoved(current)
                ? guardInputs.handPin(target, policy.key())
                : guardInputs.pinUnchanged(target, current);
    }

    private boolean isNewlyDeclared(TargetFile target, Setting current) {
        return wasMoved(current)
                && target.kind() != ReleaseKind.TUNING
                && handPin(target, current).isEmpty();
    }

    private boolean wasMoved(Setting current) {
        String expected = at.state().expected();
        return !expected.isEmpty()
                && !expected.equals(current.text())
                && policy.spec().offValue().isEmpty();
    }
}
