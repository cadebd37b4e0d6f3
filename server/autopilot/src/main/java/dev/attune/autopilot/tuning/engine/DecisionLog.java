package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.LeaderTerm;
import dev.attune.autopilot.tuning.state.ManualOverride;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyHealth;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TransactionBuilder;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.Encoder;
import dev.attune.services.notify.event.TuningAlert;
import dev.attune.tuning.guard.Budget;
import dev.attune.tuning.guard.RefusalReason;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes down what the leader decides for a policy, with what goes with it: budgets, pins, questions to people. */
final class DecisionLog {
    private static final long ASKED_MILLIS = 1_800_000;
    /** Decisions of a policy that are kept: so many, and for so long. */
    private static final long KEPT_MAX = 2_000;

    private static final long KEPT_MIN = 100;
    private static final long KEPT_MILLIS = 14L * 24 * 3_600_000;

    private final TuningServices services;
    private final PolicyContext at;
    private final PolicyId id;
    private final LeaderTerm leadership;
    private final PolicyChanges changes;

    DecisionLog(TuningServices services, PolicyContext at, LeaderTerm leadership) {
        this.services = services;
        this.at = at;
        this.id = at.policy().id();
        this.leadership = leadership;
        this.changes = PolicyChanges.byPolicy(services, at, leadership);
    }

    /** What the policy changes with its decisions. */
    PolicyChanges changes() {
        return changes;
    }

    /** The next decision, before it has changed anything. */
    DecisionEntry entry(long nowMillis, DecisionEntry.@Nullable Measured model, DecisionEntry.Said said, Bytes record) {
        return new DecisionEntry(
                at.state().number() + 1,
                nowMillis,
                at.policy().source(model),
                said,
                DecisionEntry.Effect.NOTHING,
                leadership.term(),
                Base64.getEncoder().encodeToString(record.toArray()),
                null);
    }

    /** Returns the policy's health after a decision. */
    PolicyHealth health(boolean goalLost, @Nullable RefusalReason refusal, long nowMillis) {
        return at.state().health().next(goalLost, refusal == RefusalReason.NO_DATA, nowMillis, problemAfterMillis());
    }

    long problemAfterMillis() {
        return at.policy().spec().rhythm().steps().scale(PolicyHealth.PROBLEM_AFTER_MILLIS);
    }

    /** Adds a decision; older ones are forgotten. */
    void add(TransactionBuilder transaction, DecisionEntry entry) {
        transaction
                .when(Compare.absent(TuneKeys.decision(id, entry.number())))
                .put(TuneKeys.decision(id, entry.number()), entry.encode());
        PolicyHealth before = at.state().health();
        PolicyHealth after = entry.said().health();
        if (after != null && after.goalLost() && !before.goalLost())
            changes.alert(transaction, TuningAlert.Kind.LOST_GOAL, entry.said().sentence());
        if (after != null && after.dataGap() && !before.dataGap())
            changes.alert(transaction, TuningAlert.Kind.DATA_GAP, entry.said().sentence());
        long kept = Math.min(
                KEPT_MAX,
                Math.max(KEPT_MIN, KEPT_MILLIS / at.policy().spec().rhythm().tickMillis()));
        long oldest = entry.number() - kept;
        if (oldest > 0)
            transaction
                    .write(new Operation.Delete(TuneKeys.decisions(id, 0, oldest + 1), false))
                    .write(new Operation.Delete(TuneKeys.outcomes(id, 0, oldest + 1), false));
    }

    /**
     * The transaction of a decision that changes no key by itself.
     *
     * @param asks whether people are asked for the change
     * @param handPins the pins that a person's changes of keys earn them
     */
    TransactionBuilder begin(
            DecisionEntry entry, PolicyState next, boolean asks, Map<String, ManualOverride> handPins) {
        PolicyState.Asked before = at.state().asked();
        PolicyState.Asked open = open(next, entry, asks);
        TransactionBuilder transaction = changes.begin(next.asking(open));
        add(transaction, entry);
        handPins.forEach((key, pin) -> {
            transaction.put(TuneKeys.pin(id.environment(), id.application(), key), pin.encode());
            changes.audit(transaction, "tune.pin", key, pin.words());
        });
        if (before != null && (open == null || open.decision() != before.decision()))
            changes.note(
                    transaction,
                    List.of(before.decision()),
                    OutcomeEntry.What.EXPIRED,
                    "Nobody agreed in time, or it is not wanted any more.",
                    0);
        return transaction;
    }

    /** What people are asked from then on. */
    private static PolicyState.@Nullable Asked open(PolicyState next, DecisionEntry entry, boolean asks) {
        PolicyState.Asked open = next.asked();
        DecisionEntry.Said said = entry.said();
        boolean over = open != null
                && (open.untilMillis() <= entry.atMillis() || !open.from().equals(said.from()));
        // A climb that does something else wants another step.
        if (over || (next.climbs() && !asks)) open = null;
        if (!asks || (open != null && open.to().equals(said.to()))) return open;
        return new PolicyState.Asked(
                entry.number(), said.from(), said.to(), entry.atMillis() + ASKED_MILLIS, List.of());
    }

    /** A change for all costs one of the application's, and one of the environment's. */
    void spend(TransactionBuilder transaction, long nowMillis) {

        spend(transaction, TuneKeys.budget(id.environment(), id.application()), at.applicationBudget(nowMillis));
        spend(transaction, TuneKeys.budget(id.environment()), at.environmentBudget(nowMillis));
    }

    private void spend(TransactionBuilder transaction, Bytes key, Budget budget) {
        Encoder out = new Encoder(32);
        budget.spend().write(out);
        transaction.when(at.snapshot().unchanged(key)).put(key, out.toBytes());
    }

    /** Writes a decision that was begun. */
    void write(TransactionBuilder transaction, DecisionEntry entry) {
        changes.run(transaction);
        services.meters().decided(id, entry.said());
    }

    /** Why the server will not have such a release; empty when it may have it a moment later. */
    static String refusedFor(Throwable failure) {
        Throwable cause = failure;
        if (!(cause instanceof AttuneException known)) return "";
        boolean forGood = known.code() == ErrorCode.INVALID_ARGUMENT
                || known.code() == ErrorCode.FAILED_PRECONDITION
                || known.code() == ErrorCode.TOO_LARGE;
        return forGood ? "the release is refused: " + known.getMessage() : "";
    }
}
