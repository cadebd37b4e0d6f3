package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.LeaderTerm;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.autopilot.tuning.state.TransactionBuilder;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.ImmediateChangeEvaluator;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.policies.ManualOverride;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.SignalQuery;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.ClimbDecision;
import dev.attune.tuning.decision.ClimbMemory;
import dev.attune.tuning.decision.ClimbTick;
import dev.attune.tuning.decision.ClimbTick.Measured;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.guard.GuardFacts;
import dev.attune.tuning.policy.Action;
import dev.attune.tuning.policy.PolicyInputs;
import dev.attune.tuning.policy.RewardShift;
import dev.attune.tuning.policy.TrialReadings;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One iteration of a hill climbing policy. It finishes a trial whose end was decided, checks a running trial, verifies
 * a value that all instances adopted, or chooses the next trial if a tick is due. It does at most one of these, each in
 * one transaction.
 */
final class ClimbIteration {
    private final TuningServices services;
    private final LeaderTerm leadership;
    private final PolicyContext at;
    private final LoadedPolicy policy;
    private final PolicyState state;
    private final long now;
    private final GuardInputs guardInputs;
    private final ClimbWriter writer;
    private final DecisionWriter changes;

    ClimbIteration(TuningServices services, LeaderTerm leadership, AppPolicies app, LoadedPolicy policy) {
        this.services = services;
        this.leadership = leadership;
        this.policy = policy;
        this.now = services.clock().millis();
        this.state = app.snapshot()
                .state(policy.id())
                .map(each -> each.climbs() ? each : each.withMemory(fresh()))
                .orElseGet(() -> PolicyState.fresh(fresh()));
        this.at = new PolicyContext(app, policy, state);
        this.guardInputs = new GuardInputs(services, at, now);
        this.writer = new ClimbWriter(services, at, leadership);
        this.changes = new DecisionWriter(services, at, leadership);
    }

    /** Returns the initial memory. The first tick moves the search to the current values. */
    private ClimbMemory fresh() {
        TuningPolicy spec = policy.spec();
        double[] low =
                spec.climb().ranges().stream().mapToDouble(each -> each.min()).toArray();
        return ClimbMemory.start(spec.climb(), low, spec.rhythm().changesPerHour(), now);
    }

    void run() {
        PolicyState.Moving moving = state.moving();
        if (moving != null && moving.trial() == null) {
            changes.settle(moving, now);
            return;
        }
        if (moving != null) {
            trial(moving, rollout(services, policy.id(), moving));
            return;
        }
        if (!guardInputs.due() || new DecreaseCheck(services, at, now).conclude(leadership)) return;
        Optional<TargetFile> target = target();
        Optional<List<Setting>> current = target.flatMap(this::current);
        if (current.isEmpty()) return;
        PolicyState.Verifying watched = state.verifying();
        if (watched == null) {
            chooseNextTrial(target.get(), current.get());
        } else {
            evaluate(watched, target.get());
        }
    }

    private Optional<TargetFile> target() {
        return TargetFile.find(services.cachedPolicies(), at.view(), policy.target());
    }

    private Optional<List<Setting>> current(TargetFile target) {
        List<Setting> current = new ArrayList<>();
        for (String each : policy.spec().keys()) target.setting(each).ifPresent(current::add);
        return current.size() == policy.spec().keys().size() ? Optional.of(current) : Optional.empty();
    }

    /** Returns the rollout of a trial; null if it no longer exists. */
    private static @Nullable Rollout rollout(TuningServices services, PolicyId id, PolicyState.Moving moving) {
        try {
            return services.rollouts().get(id.environment(), moving.rollout());
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.NOT_FOUND) return null;
            throw e;
        }
    }

    /** The state of a value that all instances have adopted. The shift is empty while it is being measured. */
    private record Adoption(List<GuardVerdict> verdicts, Optional<RewardShift> shift) {}

    private void evaluate(PolicyState.Verifying watched, TargetFile target) {
        Facts facts = target.facts(now, watched.sinceMillis());
        TuningPolicy spec = policy.spec();
        // The stages of a progressive rollout have checked the guards already.
        List<GuardSpec> guards = spec.action().strategy() == Action.Strategy.IMMEDIATE ? spec.guards() : List.of();
        Adoption adoption = services.signals()
                .ask(policy.id().environment(), policy.id().application(), (store, fleet) -> {
                    SignalQuery query =
                            new SignalQuery(store, fleet, spec.rhythm().quality(), now);
                    return new Adoption(
                            new ImmediateChangeEvaluator(query, facts, watched.sinceMillis()).evaluate(guards),
                            new TrialReadings(store, spec, facts, state.climb().trials())
                                    .adopted(fleet, watched.sinceMillis(), now));
                });
        double promised = promisedGain(watched);
        ChangeVerifier.Judgement judgement = evaluate(watched, target, adoption, promised);
        if (judgement.isFinal()) changes.conclude(watched, judgement, target, now);
    }

    private ChangeVerifier.Judgement evaluate(
            PolicyState.Verifying watched, TargetFile target, Adoption adoption, double promised) {
        ChangeVerifier.Judgement byGuards = ChangeVerifier.evaluate(at, watched, target, adoption.verdicts(), now);
        if (byGuards.what() == OutcomeEntry.What.REVERTED) return byGuards;
        if (adoption.shift().isEmpty()) return new ChangeVerifier.Judgement(null, "", false);
        RewardShift shift = adoption.shift().get();
        boolean known = !Double.isNaN(shift.change());
        String measured = known
                ? String.format(
                        Locale.ROOT, "the reward of all instances together changed by %+.1f %%", shift.change() * 100)
                : "the reward of all instances before the trial is unknown";
        if (shift.refutes(promised)) return new ChangeVerifier.Judgement(OutcomeEntry.What.REVERTED, measured, true);
        if (adoption.verdicts().isEmpty()) return new ChangeVerifier.Judgement(OutcomeEntry.What.KEPT, measured, known);
        return new ChangeVerifier.Judgement(byGuards.what(), byGuards.reason() + "; " + measured, byGuards.known());
    }

    /** Returns the gain that the winning trial measured; 0 if its decision is no longer stored. */
    private double promisedGain(PolicyState.Verifying watched) {
        long won = watched.decisions().get(watched.decisions().size() - 1);
        return services.reads()
                .one(TuneKeys.decision(policy.id(), won), ReadLevel.STALE)
                .map(each -> DecisionEntry.decode(each.value()).recordBytes())
                .filter(ClimbDecision::isClimbRecord)
                .map(record -> ClimbDecision.read(record).tick().measured().difference())
                .orElse(0.0);
    }

    private void chooseNextTrial(TargetFile target, List<Setting> current) {
        TuningPolicy spec = policy.spec();
        Facts facts = target.facts(now, Long.MIN_VALUE);
        String warmUp = guardInputs.describeWarmUp();
        int instances = at.view().countSubscribers(policy.target());
        int share = (int) (spec.byClimb().cohort() * instances);
        int trying = Math.max(1, Math.min(share, instances / 2));
        String spoilt = state.climb().hasRunningTrial() ? "its rollout is gone" : "";
        ClimbTick tick = services.signals()
                .ask(policy.id().environment(), policy.id().application(), (store, fleet) -> {
                    GuardFacts.Binding binding = PolicyInputs.readBinding(
                            spec, new SignalQuery(store, fleet, spec.rhythm().quality(), now), facts);
                    TrialReadings readings =
                            new TrialReadings(store, spec, facts, state.climb().trials());
                    Measured measured =
                            warmUp.isEmpty() ? readings.measureIncumbent(fleet, now) : Measured.nothing(warmUp);
                    return tick(
                            target,
                            current,
                            binding,
                            new ClimbTick.Trial(ClimbTick.NOT_YET, trying, instances, spoilt),
                            measured);
                });
        decide(target, tick);
    }

    private ClimbTick tick(
            TargetFile target,
            List<Setting> current,
            GuardFacts.Binding binding,
            ClimbTick.Trial trial,
            Measured measured) {
        Map<String, ManualOverride> pins = handPins(target, current);
        PolicyState.Moving moving = state.moving();
        GuardFacts facts =
                guardInputs.facts(pins.values().stream().findFirst(), binding, moving == null ? 0 : moving.rollout());
        String owner = "";
        for (int i = 0; i < current.size() && owner.isEmpty(); i++)
            owner = guardInputs.owner(
                    policy.spec().keys().get(i), current.get(i).text());
        return new ClimbTick(
                now,
                guardInputs.mode(),
                current,
                at.view().acknowledged(policy.target(), target.release()),
                facts.withConcurrentChanges(
                        facts.busy(), owner, facts.changesInFlight(), facts.changesInFlightCluster()),
                trial,
                measured);
    }

    private void decide(TargetFile target, ClimbTick tick) {
        writer.decide(target, tick, handPins(target, tick.current()));
    }

    /** Returns a pin for each key that a user has changed from the search's incumbent value. */
    private Map<String, ManualOverride> handPins(TargetFile target, List<Setting> current) {
        Map<String, ManualOverride> pins = new TreeMap<>();
        if (state.number() == 0) return pins;
        double[] left = policy.spec().climb().incumbent(state.climb().search());
        double[] now = current.stream().mapToDouble(Setting::number).toArray();
        boolean known = left.length == now.length;
        for (int i = 0; i < now.length && known; i++) {
            boolean moved = Math.abs(left[i] - now[i])
                    >= policy.spec().climb().ranges().get(i).step();
            String key = policy.spec().keys().get(i);
            guardInputs.handPin(target, key, moved).ifPresent(pin -> pins.put(key, pin));
        }
        return pins;
    }

    private void trial(PolicyState.Moving moving, @Nullable Rollout rollout) {
        boolean forbidden = !at.snapshot().killed(policy.id(), now).isEmpty()
                || !guardInputs.pinned().isEmpty();
        ClimbMemory memory = state.climb();
        if (!memory.hasRunningTrial()) {
            writer.finish(moving, rollout, forbidden, now);
            return;
        }
        String broken = broken(moving, rollout);
        String spoilt = spoilt(moving, rollout, memory);
        boolean over = !broken.isEmpty() || !spoilt.isEmpty() || forbidden;
        boolean mayNot = guardInputs.mode().compareTo(Mode.APPROVE) < 0;
        if (!over && !mayNot && !guardInputs.due()) return;
        Optional<TargetFile> target = target();
        Optional<List<Setting>> current = target.flatMap(this::current);
        // The file or the key no longer exists.
        if (current.isEmpty()) {
            writer.finish(moving, rollout, true, now);
            return;
        }
        TargetFile file = target.get();
        ClimbTick.Trial trial = trial(rollout, spoilt);
        Measured measured = measured(file, rollout, trial, memory);
        decide(
                file,
                tick(
                        file,
                        current.get(),
                        GuardFacts.Binding.NOT_ASKED,
                        trial,
                        broken.isEmpty() ? measured : measured.broken(broken)));
    }

    /** Returns why the trial's rollout was aborted, rolled back or lost; empty if it was not. */
    private static String broken(PolicyState.Moving moving, @Nullable Rollout rollout) {
        if (rollout == null) return "rollout " + moving.rollout() + " is not known any more";
        Phase phase = rollout.record().phase();
        boolean back = phase.isUndo() || phase == Phase.ABORTED || phase == Phase.ROLLED_BACK;
        return back ? rollout.record().reason() + " (rollout " + moving.rollout() + ")" : "";
    }

    /** Returns why the trial's data is invalid; empty if it is valid. */
    private String spoilt(PolicyState.Moving moving, @Nullable Rollout rollout, ClimbMemory memory) {
        if (!policy.version().equals(moving.trial())) return "the policy was changed";
        long since = Math.max(leadership.sinceMillis(), services.signals().sinceMillis());
        if (since > memory.trialSinceMillis()) return "another node leads, which has not seen its beginning";
        if (rollout == null) return "";
        RolloutRecord record = rollout.record();
        if (record.phase() == Phase.DO_COMMIT
                || record.phase() == Phase.COMMITTED
                || record.at().stage() > 0) return "somebody took it for all";
        if (record.phase() == Phase.STAGE && group(rollout, true) == 0) return "nobody is there to try it";
        return "";
    }

    private static ClimbTick.Trial trial(@Nullable Rollout rollout, String spoilt) {
        if (rollout == null) return new ClimbTick.Trial(ClimbTick.NOT_YET, 0, 0, spoilt);
        long applied = rollout.record().phase() == Phase.STAGE ? 0 : ClimbTick.NOT_YET;
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            if (!rollout.isCanary(each.getKey())) continue;
            boolean has = each.getValue().progress().state() == InstanceState.APPLIED;
            applied = has ? Math.max(applied, each.getValue().progress().timeMillis()) : ClimbTick.NOT_YET;
            if (!has) break;
        }
        return new ClimbTick.Trial(
                applied, group(rollout, true), rollout.targets().size(), spoilt);
    }

    private static int group(Rollout rollout, boolean candidates) {
        return (int) rollout.listRemaining().stream()
                .filter(each -> rollout.isCanary(each) == candidates)
                .count();
    }

    private Measured measured(TargetFile target, @Nullable Rollout rollout, ClimbTick.Trial trial, ClimbMemory memory) {
        if (rollout == null || trial.appliedMillis() == ClimbTick.NOT_YET) return Measured.nothing("");
        Facts facts = target.facts(now, trial.appliedMillis());
        return services.signals()
                .ask(policy.id().environment(), policy.id().application(), (store, fleet) -> new TrialReadings(
                                store, policy.spec(), facts, memory.trials())
                        .trying(sides(fleet, rollout), memory.trialSinceMillis(), trial.appliedMillis(), now));
    }

    /** Assigns each instance to the trial group or the baseline. Instances that joined later are on neither side. */
    private ConnectedInstances sides(ConnectedInstances connected, Rollout rollout) {
        SortedMap<String, ComparisonSide> sides = new TreeMap<>();
        for (String each : connected.cohorts().keySet()) {
            InstanceRef instance = new InstanceRef(policy.id().application(), each);
            if (!rollout.targets().containsKey(instance)) sides.put(each, ComparisonSide.OTHER);
            else sides.put(each, rollout.isCanary(instance) ? ComparisonSide.CANARY : ComparisonSide.BASELINE);
        }
        return new ConnectedInstances(sides);
    }

    /** Aborts the trial of a policy that was deleted or no longer uses hill climbing. */
    static void abortOrphanedTrial(
            TuningServices services, LeaderTerm leadership, TuningSnapshot snapshot, PolicyId id) {
        PolicyState state = snapshot.state(id).orElseThrow();
        PolicyState.Moving moving = state.moving();
        if (moving == null) return;
        Rollout rollout = rollout(services, id, moving);
        if (rollout != null && !rollout.record().phase().isEnd()) {
            Phase phase = rollout.record().phase();
            if (phase.isUndo() || phase == Phase.DO_COMMIT) return;
            RolloutControl abort = new RolloutControl(RolloutControl.Kind.ABORT, id.principal(), "the policy is gone");
            services.rollouts().command(id.environment(), moving.rollout(), abort);

            return;
        }
        TransactionBuilder transaction = new TransactionBuilder()
                .when(leadership.fence())
                .when(snapshot.unchanged(TuneKeys.state(id)))
                .put(TuneKeys.state(id), state.moving(null).encode());
        services.reads().run(transaction.txn());
    }
}
