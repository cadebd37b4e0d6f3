package dev.attune.tuning.decision;

import dev.attune.tuning.control.Controller;
import dev.attune.tuning.control.GoalController;
import dev.attune.tuning.control.GoalObservation;
import dev.attune.tuning.control.GoalStep;
import dev.attune.tuning.control.Proposal;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ThresholdController;
import dev.attune.tuning.control.ValueRange;
import dev.attune.tuning.guard.ChangeKind;
import dev.attune.tuning.guard.GuardChain;
import dev.attune.tuning.guard.GuardFacts;
import dev.attune.tuning.guard.GuardOutcome;
import dev.attune.tuning.guard.GuardState;
import dev.attune.tuning.guard.RefusalReason;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The decision function of a goal or threshold policy. It reads only the tick and the memory, so every decision can be
 * replayed from its record.
 *
 * @param policy the policy's name
 * @param version the policy's version, with the hash of its text
 * @param key the key that the policy changes
 * @param controller computes the proposed value
 * @param guards the safety checks
 * @param tickMillis the evaluation interval
 * @param onMissing the behavior while metrics are missing
 */
public record Decider(
        String policy,
        String version,
        String key,
        Controller controller,
        GuardChain guards,
        long tickMillis,
        OnMissing onMissing) {
    private static final double ACKNOWLEDGED_MIN = 0.9;

    /** Runs one tick. */
    public Decision decide(Tick tick, Memory memory) {
        if (tick.mode() == Mode.OFF) return ended(tick, memory, memory, none(tick, "the policy is off"), Outcome.OFF);
        Memory now = trackMissingData(tick, memory);
        GuardOutcome standing = guards.checkStanding(tick.current(), tick.missing(), tick.facts(), now.guards());
        GuardOutcome known = guards.checkStanding(tick.current(), "", tick.facts(), now.guards());
        // New instances count towards the total before they report anything.
        if (known.refusal() == null && tick.current().number() > tick.ceiling())
            return overTotal(tick, memory, now, known.passed());
        Memory noted = now;
        if (known.refusal() == null && standing.refusal() == RefusalReason.NO_DATA) {
            boolean returns = tick.signals().containsKey(Tick.FALLBACK);
            if (!returns && controller instanceof GoalController goal) {
                GoalStep blind = goal.stepWithoutData(now.goal(), observe(tick, now));
                if (blind.proposal().change()) return applyStep(blind, tick, memory, now, known.passed());
                noted = now.withGoal(blind.state());
            }
            Proposal fallback = fallback(tick, now);
            ChangeKind kind = returns ? ChangeKind.RESTORE : ChangeKind.ADJUSTMENT;
            if (fallback.change()) return submit(tick, memory, now, now.threshold(), fallback, kind, known.passed());
        }
        if (standing.refusal() != null) return refused(tick, memory, noted, none(tick, "not evaluated"), standing);
        if (tick.acknowledged() < ACKNOWLEDGED_MIN) {
            GuardOutcome waiting = new GuardOutcome(
                    RefusalReason.UNACKNOWLEDGED,
                    StrictMath.round(tick.acknowledged() * 100) + " % have it",
                    tick.current(),
                    "",
                    standing.passed(),
                    now.guards());
            return refused(tick, memory, now, none(tick, "not evaluated"), waiting);
        }

        return controller.match(new Controller.Cases<>() {
            @Override
            public Decision goal(GoalController goal) {
                return applyStep(goal.step(now.goal(), observe(tick, now)), tick, memory, now, standing.passed());
            }

            @Override
            public Decision threshold(ThresholdController threshold) {
                return byThreshold(threshold, tick, memory, now, standing.passed());
            }
        });
    }

    /**
     * Returns the memory after an approved proposal is applied: the change is charged to the budget, and a threshold's
     * state machine advances.
     *
     * @param asked the decision that made the proposal
     * @param memory the policy's current memory
     */
    public Memory afterApproval(RecordedDecision asked, Memory memory, long nowMillis) {
        Tick acting = asked.tick().withMode(Mode.AUTO);
        ThresholdController.State reached =
                decide(acting, asked.before()).after().threshold();
        return memory.withGuards(memory.guards().changed(nowMillis)).withThreshold(reached);
    }

    /** Lowers a value that exceeds the total because instances were added. */
    private Decision overTotal(Tick tick, Memory before, Memory now, List<String> passed) {
        Proposal lower = new Proposal(
                Setting.of(tick.ceiling()),
                true,
                true,
                "the total over all instances is exceeded",
                new TreeMap<>(Map.of(Tick.CEILING, tick.ceiling())));
        return submit(tick, before, now, now.threshold(), lower, ChangeKind.RESTORE, passed);
    }

    private static GoalObservation observe(Tick tick, Memory memory) {
        long changed = memory.guards().changedMillis();
        GuardFacts.Binding binding = tick.facts().binding();
        return new GoalObservation(
                tick.nowMillis(),
                changed >= tick.nowMillis() - tick.elapsedMillis() ? changed : tick.nowMillis(),
                tick.current().number(),
                tick.declared(),
                tick.value("metric"),
                tick.value(Tick.BEFORE),
                tick.value(Tick.THROUGHPUT),
                tick.value(Tick.WORK_SECONDS),
                tick.value(Tick.OVERLOAD),
                tick.value(GoalController.PROXY),
                tick.ceiling(),
                binding != GuardFacts.Binding.NO,
                tick.signals().containsKey(Tick.OUTLIERS),
                tick.value(Tick.HARM));
    }

    /** A step that stops the policy still makes its own change, which undoes the earlier ones. */
    private Decision applyStep(GoalStep step, Tick tick, Memory before, Memory now, List<String> passed) {
        Memory learned = now.withGoal(step.state());
        Proposal proposal = step.proposal();
        if (!proposal.change()) return ended(tick, before, learned.trip(step.stop()), proposal, Outcome.NOTHING);
        ChangeKind kind = step.restores() ? ChangeKind.RESTORE : ChangeKind.ADJUSTMENT;
        Optional<String> risk = findRisk(step, tick);
        if (risk.isPresent())
            proposal = new Proposal(proposal.to(), true, proposal.urgent(), risk.get(), proposal.evidence());
        // A user who approves the step reads the risk first.
        Tick allowed = risk.isPresent() && tick.mode() == Mode.AUTO ? tick.withMode(Mode.RECOMMEND) : tick;
        Decision made = submit(allowed, before, learned, learned.threshold(), proposal, kind, passed);
        double predicted = step.prediction().applyAsDouble(made.guards().to().number());
        boolean predicts = made.outcome() != Outcome.REFUSED && made.proposal().change() && Double.isFinite(predicted);
        return new Decision(
                this,
                tick,
                before,
                predicts ? made.proposal().with(GoalStep.PREDICTED, predicted) : made.proposal(),
                made.guards(),
                made.outcome(),
                made.after().trip(step.stop()));
    }

    /** Only a step up to an untried value is a trial. */
    private Optional<String> findRisk(GoalStep step, Tick tick) {
        return controller instanceof GoalController goal
                        && !step.restores()
                        && step.proposal().to().number() > tick.current().number()
                ? QueueCheck.findRisk(tick, goal.timing().trialMillis())
                : Optional.empty();
    }

    private Decision byThreshold(
            ThresholdController threshold, Tick tick, Memory before, Memory now, List<String> passed) {
        boolean breached = tick.value("when") != 0;
        boolean clear = tick.signals().containsKey("clear") ? tick.value("clear") != 0 : !breached;
        double size = tick.signals().containsKey("size") ? tick.value("size") : Double.POSITIVE_INFINITY;
        ThresholdController.Result result = threshold.step(
                now.threshold(),
                tick.current(),
                new ThresholdController.Observation(
                        true, breached, clear, size, tick.nowMillis(), tick.elapsedMillis()));
        if (!result.proposal().change())
            return ended(tick, before, now.withThreshold(result.state()), result.proposal(), Outcome.NOTHING);
        ChangeKind kind = kind(result.proposal(), tick.current(), now.threshold());
        return submit(tick, before, now, result.state(), result.proposal(), kind, passed);
    }

    /** Runs the safety checks. The state machine advances to {@code reached} only if they pass; else it retries. */
    private Decision submit(
            Tick tick,
            Memory before,
            Memory now,
            ThresholdController.State reached,
            Proposal wanted,
            ChangeKind kind,
            List<String> passed) {
        Proposal proposal = withinTotal(wanted, tick);
        if (!proposal.change()) return ended(tick, before, now.withThreshold(reached), proposal, Outcome.NOTHING);
        GuardOutcome checked =
                guards.check(proposal, kind, tick.current(), tick.facts(), now.guards(), passed, tick.nowMillis());
        if (checked.refusal() != null) return refused(tick, before, now, proposal, checked);
        Mode mode = now.tripped().isEmpty() ? tick.mode() : Mode.RECOMMEND;
        Outcome outcome = Outcome.of(mode);
        boolean applied = outcome == Outcome.APPLY;
        // A change that is not applied costs no budget, and the next tick evaluates it again.
        GuardState state = applied ? checked.state() : now.guards();
        boolean cutShort = kind == ChangeKind.RESTORE && !checked.to().sameAs(proposal.to());
        Memory after =
                now.withGuards(state).withThreshold(applied && !cutShort ? reached : retry(now.threshold(), tick));
        return new Decision(this, tick, before, proposal, checked, outcome, after);
    }

    private static Proposal withinTotal(Proposal wanted, Tick tick) {
        if (!(wanted.to().number() > tick.ceiling())) return wanted;
        Setting to = Setting.of(tick.ceiling());
        if (to.sameAs(tick.current()))
            return Proposal.none(to, "the total over all instances is reached", wanted.evidence());
        return new Proposal(to, true, wanted.urgent(), wanted.reason(), wanted.evidence());
    }

    private ChangeKind kind(Proposal proposal, Setting current, ThresholdController.State state) {

        if (state.phase() == ThresholdController.Phase.CLEARING) return ChangeKind.RESTORE;
        ValueRange range = guards.range();
        if (range != null && range.relief().sign() * (proposal.to().number() - current.number()) < 0)
            return ChangeKind.ADJUSTMENT;
        return state.phase() == ThresholdController.Phase.FIRING ? ChangeKind.FURTHER_RELIEF : ChangeKind.FIRST_RELIEF;
    }

    private Decision refused(Tick tick, Memory before, Memory now, Proposal proposal, GuardOutcome refusal) {
        Memory after = now.withGuards(refusal.state())
                .withThreshold(
                        refusal.refusal() == RefusalReason.NO_DATA ? now.threshold() : retry(now.threshold(), tick));
        return new Decision(this, tick, before, proposal, refusal, Outcome.REFUSED, after);
    }

    private Decision ended(Tick tick, Memory before, Memory after, Proposal proposal, Outcome outcome) {
        GuardOutcome nothing = new GuardOutcome(null, "", tick.current(), "", List.of(), after.guards());
        return new Decision(this, tick, before, proposal, nothing, outcome, after);
    }

    /** Keeps the state machine in its phase, and advances its timer. */
    private static ThresholdController.State retry(ThresholdController.State state, Tick tick) {
        if (state.phase() == ThresholdController.Phase.OK) return state;
        return new ThresholdController.State(
                state.phase(),
                state.sinceMillis(),
                state.observedMillis() + tick.elapsedMillis(),
                state.step(),
                state.before());
    }

    private Proposal fallback(Tick tick, Memory now) {
        Setting to = switch (onMissing.action()) {
            case HOLD -> tick.current();
            case FALLBACK -> onMissing.fallback();
            case LAST_GOOD -> tick.lastGood();
            case DECLARED -> {
                double home = Math.min(
                        tick.value(Tick.FALLBACK),
                        Math.min(tick.ceiling(), guards.limits().high()));
                yield home > tick.current().number() ? Setting.of(home) : tick.current();
            }
        };
        long missingFor = tick.nowMillis() - Math.min(tick.nowMillis(), now.missingSinceMillis());
        if (to.text().isEmpty() || to.sameAs(tick.current()) || missingFor < onMissing.afterMillis())
            return none(tick, "signals are missing");
        return new Proposal(to, true, true, "signals have been missing for too long", Collections.emptySortedMap());
    }

    private static Memory trackMissingData(Tick tick, Memory memory) {
        long since =
                tick.missing().isEmpty() ? Long.MAX_VALUE : Math.min(memory.missingSinceMillis(), tick.nowMillis());
        return memory.withMissingSince(since);
    }

    private static Proposal none(Tick tick, String reason) {
        return Proposal.none(tick.current(), reason, Collections.emptySortedMap());
    }
}
