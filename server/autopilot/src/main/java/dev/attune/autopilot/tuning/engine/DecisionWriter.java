package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.KeyChange;
import dev.attune.autopilot.tuning.state.LeaderTerm;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyHealth;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.RolloutEnd;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.autopilot.tuning.state.TransactionBuilder;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.notify.event.TuningAlert;
import dev.attune.tuning.control.GoalStep;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.Decider;
import dev.attune.tuning.decision.Decision;
import dev.attune.tuning.decision.Explanation;
import dev.attune.tuning.decision.Memory;
import dev.attune.tuning.decision.Outcome;
import dev.attune.tuning.decision.Tick;
import dev.attune.tuning.guard.GuardFacts;
import dev.attune.tuning.guard.RefusalReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Applies the decisions of a policy. The record, the change and the policy's state are written in one transaction. It
 * is conditional on the leader's term and the policy's state and, for a change, on every kill switch and pin that could
 * forbid it. A failed transaction writes nothing, and the next iteration evaluates the policy again.
 */
final class DecisionWriter {
    private static final int UNREACHED_NAMED = 5;

    private final TuningServices services;
    private final PolicyContext at;
    private final DecisionLog log;
    private final PolicyChanges changes;

    DecisionWriter(TuningServices services, PolicyContext at, LeaderTerm leadership) {
        this.services = services;
        this.at = at;
        this.log = new DecisionLog(services, at, leadership);
        this.changes = log.changes();
    }

    /**
     * A tick that is due.
     *
     * @param file the file that contains the key
     * @param handPin the pin to create if a user has changed the key
     */
    record DueTick(Decider decider, TargetFile file, Tick tick, Optional<ManualOverride> handPin) {
        Decision decide(Memory memory) {
            return decider.decide(tick, memory);
        }

        DueTick withFacts(Function<GuardFacts, GuardFacts> changed) {
            Tick now = new Tick(
                    tick.nowMillis(),
                    tick.elapsedMillis(),
                    tick.mode(),
                    tick.current(),
                    tick.lastGood(),
                    tick.acknowledged(),
                    tick.signals(),
                    changed.apply(tick.facts()));
            return new DueTick(decider, file, now, handPin);
        }
    }

    /**
     * Makes a decision and commits it.
     *
     * @param owner the policy that takes precedence for the key; empty for none
     */
    void decide(DueTick due, Memory memory, String owner) {
        Decision first = due.decide(memory);

        if (first.proposal().change() && first.guards().refusal() == null && !owner.isEmpty()) {
            DueTick other = due.withFacts(facts -> facts.withConcurrentChanges(
                    facts.busy(), owner, facts.changesInFlight(), facts.changesInFlightCluster()));
            record(other, other.decide(memory));
            return;
        }

        if (!first.applies()) {
            record(due, first);
            return;
        }
        try {
            apply(due, first);
        } catch (RuntimeException failure) {
            String why = DecisionLog.describePermanentRefusal(failure);
            if (why.isEmpty()) throw failure;
            DueTick blocked = due.withFacts(facts -> facts.withOverrides(facts.killed(), facts.pinned(), why));
            record(blocked, blocked.decide(memory));
        }
    }

    private void record(DueTick due, Decision decision) {
        DecisionEntry entry = entry(due, decision);
        PolicyState after = at.state().decided(entry, decision.after());
        Map<String, ManualOverride> pins = new TreeMap<>();
        due.handPin().ifPresent(pin -> pins.put(at.policy().key(), pin));
        PolicyState.Verifying watched = at.state().verifying();
        // A value that a user set is not verified, and never rolled back.
        PolicyState next = pins.isEmpty() ? after : after.verifying(null);
        boolean asks = decision.outcome() == Outcome.AWAIT_APPROVAL;
        TransactionBuilder transaction = log.begin(entry, next, asks, pins);
        if (!pins.isEmpty() && watched != null)
            changes.note(
                    transaction,
                    watched.decisions(),
                    OutcomeEntry.What.OVERTAKEN,
                    "The key was changed to " + entry.said().from() + " by hand; it is left as it is.",
                    0);
        noteCheckedMove(transaction, decision);
        log.write(transaction, entry);
    }

    private void apply(DueTick due, Decision decision) {
        DecisionEntry entry = entry(due, decision);
        DecisionEntry.Said said = entry.said();
        KeyChange change =
                new KeyChange(List.of(entry.number()), due.file(), said.key(), said.from(), said.to(), said.sentence());
        boolean urgent = decision.proposal().urgent();
        PolicyState next = at.state().decided(entry, decision.after());
        changes.apply(change, next, (transaction, effect) -> {
            log.add(transaction, entry.with(effect));
            noteCheckedMove(transaction, decision);
            if (at.policy()
                    .spec()
                    .offValue()
                    .filter(decision.guards().to()::sameAs)
                    .isPresent()) changes.alert(transaction, TuningAlert.Kind.FLAG_OFF, said.sentence());
            // An urgent change costs no budget, as in GuardChain.
            if (!urgent) log.spend(transaction, entry.atMillis());
            changes.audit(transaction, "tune.apply", said.key(), said.sentence());
        });
        services.metrics().decided(at.policy().id(), said);
    }

    /** Adds the result to the change that this decision has checked. Guards have their own verdict. */
    private void noteCheckedMove(TransactionBuilder transaction, Decision decision) {
        PolicyState.Verifying watched = at.state().verifying();
        String result = Explanation.describeCheckedMove(decision);
        if (result.isEmpty() || watched == null || !watched.unguarded()) return;
        boolean undone = decision.applies() && decision.proposal().evidence().containsKey(GoalStep.UNDOES);
        List<Long> last = watched.decisions()
                .subList(watched.decisions().size() - 1, watched.decisions().size());
        changes.note(transaction, last, undone ? OutcomeEntry.What.REVERTED : OutcomeEntry.What.KEPT, result, 0);
    }

    private DecisionEntry entry(DueTick due, Decision decision) {
        RefusalReason refusal = decision.guards().refusal();
        PolicyHealth health = log.health(
                isGoalLost(decision),
                decision.isKeptFromGoal(),
                refusal,
                due.tick().nowMillis());
        DecisionEntry.Said said = new DecisionEntry.Said(
                at.policy().key(),
                decision.outcome().name(),
                refusal == null ? "" : refusal.name(),
                due.tick().current().text(),
                decision.guards().to().text(),
                Explanation.sentence(decision)
                        + describeUnreached(due)
                        + (decision.after().tripped().isEmpty()
                                ? ""
                                : PolicyChanges.describeResume(at.policy().id())),
                decision.measuresGoal()
                        ? health.plusGoalTime(due.tick().elapsedMillis(), decision.meetsGoal())
                        : health);
        return log.entry(due.tick().nowMillis(), said, decision.toBytes());
    }

    /** Names the instances on which a canary rule overrides the key. Their metrics do not respond to the policy. */
    private String describeUnreached(DueTick due) {
        Coordinate file = due.file().file();
        List<String> ids = at.view().present(file).stream()
                .flatMap(pointer -> pointer.gray().stream())
                .filter(rule -> !due.file()
                        .withText(services.cachedPolicies()
                                .release(file, rule.release())
                                .text())
                        .setting(at.policy().key())
                        .equals(Optional.of(due.tick().current())))
                .flatMap(rule -> at.view().listRunning(file, rule.release()).stream())
                .sorted()
                .toList();
        if (ids.isEmpty()) return "";
        String names = ids.size() > UNREACHED_NAMED ? ids.size() + " instances" : String.join(", ", ids);
        return " A canary rule overrides the key on " + names + ".";
    }

    /** A goal is lost when the controller gives up or has missed it for long, and stays lost until it is met. */
    private boolean isGoalLost(Decision decision) {
        Map<String, Double> evidence = decision.proposal().evidence();
        Double missed = evidence.get(GoalStep.MISSED_SECONDS);
        boolean wasLost = at.state().health().goalLost();
        if (missed == null) return wasLost && decision.outcome() == Outcome.REFUSED && !decision.meetsGoal();
        return evidence.containsKey(GoalStep.LOST)
                || missed * 1_000 >= log.problemAfterMillis()
                || (wasLost && missed > 0);
    }

    /** Continues from a value that people have declared. That value is not verified, and never rolled back. */
    void startFrom(String value, TargetFile file) {
        PolicyState state = at.state();
        PolicyState.Verifying watched = state.verifying();
        end(
                watched == null ? List.of() : watched.decisions(),
                OutcomeEntry.What.OVERTAKEN,
                state.expected().equals(value)
                        ? value + " is now the declared value."
                        : "The key was changed to " + value + " by " + file.author() + "; it is left as it is.",
                state.expecting(value)
                        .withLastGood(value)
                        .verifying(null)
                        .withMemory(state.remembered().withoutIncident()));
    }

    /** Ends the verification of a change that all instances have, by keeping it or rolling it back. */
    void conclude(PolicyState.Verifying watched, ChangeVerifier.Judgement judgement, TargetFile file, long now) {
        String key = at.key();
        String value = file.setting(key).orElseThrow().text();
        PolicyState next = at.state().verifying(null);
        if (!at.state().expected().equals(value)) {
            end(
                    watched.decisions(),
                    OutcomeEntry.What.OVERTAKEN,
                    "The key was changed to " + value + " by " + file.author() + "; it is left as it is.",
                    next);
            return;
        }
        if (judgement.what() == OutcomeEntry.What.KEPT) {
            // Without guards there is no verdict to report.
            end(
                    watched.unguarded() ? List.of() : watched.decisions(),
                    OutcomeEntry.What.KEPT,
                    "Kept: " + judgement.reason() + ".",
                    judgement.known() ? next.withLastGood(value) : next);
            return;
        }
        PolicyId id = at.policy().id();
        boolean forbidden = !at.snapshot().killed(id, now).isEmpty()
                || !at.snapshot().pinned(id, key, now).isEmpty();
        // A kill switch or a pin also prevents a rollback. A rollout of the key replaces the value anyway.
        if (forbidden || services.findHolder(at.view(), file.file(), key) != 0) return;
        String sentence = id.name() + " undoes its change of " + key + ", from " + value + " to " + watched.before()
                + ", as " + judgement.reason() + ".";
        changes.revert(
                new KeyChange(watched.decisions(), file, key, value, watched.before(), sentence), at.notInEffect());
        services.metrics().reverted(id);
    }

    /** Records the outcome of a change's rollout, if that has ended. */
    void settle(PolicyState.Moving moving, long now) {
        Optional<KeyValue> found =
                services.reads().one(RolloutKeys.record(at.view().environment(), moving.rollout()), ReadLevel.STALE);
        Optional<RolloutEnd> end = RolloutEnd.of(
                found.map(KeyValue::value).map(RolloutRecordCodec::decodeRecord).orElse(null));
        end.ifPresent(each -> settled(moving, each, now));
    }

    private void settled(PolicyState.Moving moving, RolloutEnd end, long now) {
        PolicyState next = at.state().moving(null);
        if (end.committed()) {
            next = next.expecting(moving.to())
                    .changed(at.key(), moving.from(), moving.to(), now)
                    .trip(at.notInEffect())
                    .withLastGood(moving.to());
        } else if (end.gaveWay()) {
            next = next.changed(at.key(), moving.to(), moving.from(), now);
        } else {
            next = next.rolledBack(Setting.of(moving.to()), Setting.of(moving.from()), now)
                    .changed(at.key(), moving.to(), moving.from(), now);
            services.metrics().reverted(at.policy().id());
        }
        String sentence = "Rollout " + moving.rollout() + " ended: " + end.words() + ".";
        OutcomeEntry.What what = end.committed() ? OutcomeEntry.What.KEPT : OutcomeEntry.What.REVERTED;
        end(List.of(moving.decision()), end.gaveWay() ? OutcomeEntry.What.OVERTAKEN : what, sentence, next);
    }

    private void end(List<Long> decisions, OutcomeEntry.What what, String sentence, PolicyState next) {
        TransactionBuilder transaction = changes.begin(next);
        changes.note(transaction, decisions, what, sentence, 0);
        if (what == OutcomeEntry.What.REVERTED) changes.alert(transaction, TuningAlert.Kind.REVERT, sentence);
        changes.run(transaction);
    }
}
