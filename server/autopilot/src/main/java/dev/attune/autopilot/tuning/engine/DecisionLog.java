package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.LeaderTerm;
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
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.notify.event.TuningAlert;
import dev.attune.tuning.guard.Budget;
import dev.attune.tuning.guard.RefusalReason;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the leader's decisions for a policy, together with their budgets, pins and approval requests. */
final class DecisionLog {
    private static final long APPROVAL_TIMEOUT_MILLIS = 1_800_000;
    /** The retention of a policy's decisions: limits on their number, and the time span to cover. */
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

    /** Returns the writer of the policy's changes. */
    PolicyChanges changes() {
        return changes;
    }

    /** Creates the entry of the next decision, without an effect yet. */
    DecisionEntry entry(long nowMillis, DecisionEntry.Said said, Bytes record) {
        return new DecisionEntry(
                at.state().number() + 1,
                nowMillis,
                at.policy().source(),
                said,
                DecisionEntry.Effect.NOTHING,
                leadership.term(),
                Base64.getEncoder().encodeToString(record.toArray()),
                null);
    }

    /** Returns the policy's health after a decision. */
    PolicyHealth health(boolean goalLost, boolean blocked, @Nullable RefusalReason refusal, long nowMillis) {
        return at.state()
                .health()
                .next(goalLost, blocked, refusal == RefusalReason.NO_DATA, nowMillis, problemAfterMillis());
    }

    long problemAfterMillis() {
        return at.policy().spec().rhythm().steps().scale(PolicyHealth.PROBLEM_AFTER_MILLIS);
    }

    /** Adds a decision to the transaction, and deletes those beyond the retention. */
    void add(TransactionBuilder transaction, DecisionEntry entry) {
        transaction
                .when(Compare.absent(TuneKeys.decision(id, entry.number())))
                .put(TuneKeys.decision(id, entry.number()), entry.encode());
        PolicyHealth before = at.state().health();
        PolicyHealth after = entry.said().health();
        if (after != null && after.goalLost() && !before.goalLost())
            changes.alert(
                    transaction,
                    TuningAlert.Kind.LOST_GOAL,
                    (after.blockedSinceMillis() == 0 ? "" : "The goal is missed, and the policy may not act. ")
                            + entry.said().sentence());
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
     * Starts the transaction of a decision that does not itself change a key.
     *
     * @param asks whether the decision requests approval
     * @param handPins the pins to create for keys that a user has changed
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

    /** Returns the approval request that is open after this decision; null for none. */
    private static PolicyState.@Nullable Asked open(PolicyState next, DecisionEntry entry, boolean asks) {
        PolicyState.Asked open = next.asked();
        DecisionEntry.Said said = entry.said();
        boolean over = open != null
                && (open.untilMillis() <= entry.atMillis() || !open.from().equals(said.from()));
        if (over) open = null;
        if (!asks || (open != null && open.to().equals(said.to()))) return open;
        return new PolicyState.Asked(
                entry.number(), said.from(), said.to(), entry.atMillis() + APPROVAL_TIMEOUT_MILLIS, List.of());
    }

    /** Charges a change of all instances to the budgets of the application and the environment. */
    void spend(TransactionBuilder transaction, long nowMillis) {

        spend(transaction, TuneKeys.budget(id.environment(), id.application()), at.applicationBudget(nowMillis));
        spend(transaction, TuneKeys.budget(id.environment()), at.environmentBudget(nowMillis));
    }

    private void spend(TransactionBuilder transaction, Bytes key, Budget budget) {
        Encoder out = new Encoder(32);
        budget.spend().write(out);
        transaction.when(at.snapshot().unchanged(key)).put(key, out.toBytes());
    }

    /** Commits a transaction from {@link #begin}. */
    void write(TransactionBuilder transaction, DecisionEntry entry) {
        changes.run(transaction);
        services.metrics().decided(id, entry.said());
    }

    /** Returns the reason if a failure is a permanent refusal of the release; empty if a retry may succeed. */
    static String describePermanentRefusal(Throwable failure) {
        Throwable cause = failure;
        if (!(cause instanceof AttuneException known)) return "";
        boolean forGood = known.code() == ErrorCode.INVALID_ARGUMENT
                || known.code() == ErrorCode.FAILED_PRECONDITION
                || known.code() == ErrorCode.TOO_LARGE;
        return forGood ? "the release is refused: " + known.getMessage() : "";
    }
}
