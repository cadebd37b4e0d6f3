package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.KeyChange;
import dev.attune.autopilot.tuning.state.LeaderTerm;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TransactionBuilder;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.TxnAttachments;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Release;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.delivery.rollouts.RolloutRequest;
import dev.attune.services.files.tuned.TuningRecord;
import dev.attune.services.notify.event.TuningAlert;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.policy.Action;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes a policy's keys on behalf of the policy or a user: immediately, by a rollout, or as a rollback.
 * Each change is one transaction. It is conditional on what was read, and includes the policy's next state and the
 * caller's records. Fails with {@code CONFLICT} if the policy's state changed concurrently.
 */
public final class PolicyChanges {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyChanges.class);

    private final TuningServices services;
    private final PolicyContext at;
    private final String author;
    private final @Nullable LeaderTerm leadership;
    private final long now;

    private PolicyChanges(TuningServices services, PolicyContext at, String author, @Nullable LeaderTerm leadership) {
        this.services = services;
        this.at = at;
        this.author = author;
        this.leadership = leadership;
        this.now = services.clock().millis();
    }

    /** Returns a writer for the policy's automatic changes, which is valid while this node is the leader. */
    static PolicyChanges byPolicy(TuningServices services, PolicyContext at, LeaderTerm leadership) {
        return new PolicyChanges(services, at, at.policy().id().principal(), leadership);
    }

    /** Returns a writer for a user's changes, which works on any node. */
    public static PolicyChanges by(String person, TuningServices services, PolicyContext at) {
        return new PolicyChanges(services, at, person, null);
    }

    /** Adds the records of a change to its transaction. */
    @FunctionalInterface
    public interface Recording {
        void add(TransactionBuilder transaction, DecisionEntry.Effect effect);
    }

    /**
     * Applies a change to all instances with the policy's strategy.
     *
     * @param next the policy's next state, not including this change
     */
    public DecisionEntry.Effect apply(KeyChange change, PolicyState next, Recording record) {
        boolean atOnce = at.strategy() == Action.Strategy.IMMEDIATE;
        atOnce |= turnsFlagOff(change) && at.view().lockedBy(change.file().file()) != 0;
        // Only a direct write passes the gate, which admits no other value than the one for an emergency.
        if (!atOnce && (leadership == null || at.emergencyValue(now).isEmpty()))
            return rollOut(RolloutRequests.forAll(at, change.message()), change, next, record);
        // In an environment that requires approvals, an unapproved change is refused.
        PlannedWrites planned = plan(change, leadership == null ? Clearance.FULL : Clearance.ROLLOUT);
        PolicyState.Verifying watched = next.verifying() == null
                ? new PolicyState.Verifying(
                        now,
                        now,
                        change.from(),
                        change.decisions(),
                        at.policy().spec().guards().isEmpty())
                : next.verifying().and(change.decision(), now);
        return release(planned, change, next.verifying(watched), record);
    }

    /** Rolls a change back on all instances, and temporarily blocks its value. */
    public DecisionEntry.Effect revert(KeyChange back) {
        return revert(back, "");
    }

    /** Rolls a change back, and stops the policy for the reason {@code stop} unless that is empty. */
    DecisionEntry.Effect revert(KeyChange back, String stop) {
        PolicyState next = at.state()
                .trip(stop)
                .rolledBack(Setting.of(back.from()), Setting.of(back.to()), now)
                .verifying(null);
        return release(plan(back, Clearance.FULL), back, next, (transaction, effect) -> {
            audit(transaction, "tune.revert", back.key(), back.reason());
            if (leadership != null) alert(transaction, TuningAlert.Kind.REVERT, back.reason());
            note(transaction, back.decisions(), OutcomeEntry.What.REVERTED, back.reason(), effect.release());
        });
    }

    private PlannedWrites plan(KeyChange change, Clearance clearance) {
        ReleaseMetadata metadata =
                new ReleaseMetadata(author, change.message(), now, ReleaseMetadata.ANY_BASE).byPolicy();
        if (clearance == Clearance.ROLLOUT
                && at.emergencyValue(now)
                        .filter(Setting.of(change.to())::sameAs)
                        .isPresent()) metadata = metadata.withExemptions(Set.of(Exemption.EMERGENCY));
        if (!turnsFlagOff(change)) return services.plan(new Batch(List.of(change.item()), metadata, clearance), false);
        // Without a base, the edit keeps no value of a rollout that it ends.
        FileEdit off = new FileEdit.EditKeys(
                change.file().file(), ReleaseMetadata.ANY_BASE, List.of(KeyEdit.set(change.key(), change.to())));
        return services.plan(new Batch(List.of(off), metadata, clearance), true);
    }

    private boolean turnsFlagOff(KeyChange change) {
        return leadership != null
                && at.policy()
                        .spec()
                        .offValue()
                        .filter(Setting.of(change.to())::sameAs)
                        .isPresent();
    }

    private DecisionEntry.Effect release(PlannedWrites plan, KeyChange change, PolicyState next, Recording record) {
        Operation declared = rememberDeclared(change, List.of(change.to()));
        DecisionEntry.Effect effect =
                new DecisionEntry.Effect(plan.moves().get(0).after(), 0);
        TransactionBuilder transaction = begin(
                        change, next.expecting(change.to()).changed(change.key(), change.from(), change.to(), now))
                .write(declared);

        record.add(transaction, effect);
        run(transaction.release(plan));
        return logChange(change, effect);
    }

    private Operation rememberDeclared(KeyChange change, List<String> outcomes) {
        return TuningRecord.planChange(
                services.reads(), change.file().file(), change.file().release(), change.key(), change.from(), outcomes);
    }

    private DecisionEntry.Effect rollOut(RolloutRequest request, KeyChange change, PolicyState next, Recording record) {
        Operation declared = rememberDeclared(change, List.of(change.from(), change.to()));
        RolloutRequest.Load load = new RolloutRequest.Load(List.of(change.item()), "", number -> {
            PolicyState moving =
                    next.moving(new PolicyState.Moving(number, change.decision(), change.from(), change.to(), null));
            TransactionBuilder transaction = begin(change, moving).write(declared);
            record.add(transaction, new DecisionEntry.Effect(0, number));
            return new TxnAttachments(transaction.compares(), transaction.writes());
        });
        RolloutRecord started =
                services.rollouts().startByPolicy(at.policy().id().environment(), request, load, author);
        return logChange(change, new DecisionEntry.Effect(0, started.number()));
    }

    private DecisionEntry.Effect logChange(KeyChange change, DecisionEntry.Effect effect) {
        LOG.info(
                "event=tuned policy={} by=\"{}\" key={} from={} to={} release={} rollout={}",
                at.policy().id(),
                author,
                change.key(),
                change.from(),
                change.to(),
                effect.release(),
                effect.rollout());
        return effect;
    }

    private TransactionBuilder begin(KeyChange change, PolicyState next) {
        return begin(next.asking(null))
                .when(at.snapshot().requireNoNewOverride(at.policy().id(), change.key()));
    }

    /** Starts a transaction that stores {@code next}, provided that the policy's state has not changed. */
    public TransactionBuilder begin(PolicyState next) {
        Bytes key = TuneKeys.state(at.policy().id());
        TransactionBuilder transaction = new TransactionBuilder();
        if (leadership != null) transaction.when(leadership.fence());
        if (!next.tripped().isEmpty() && at.state().tripped().isEmpty())
            alert(
                    transaction,
                    TuningAlert.Kind.TRIP,
                    "The policy only recommends, as " + next.tripped() + "."
                            + describeResume(at.policy().id()));
        return transaction.when(at.snapshot().unchanged(key)).put(key, next.encode());
    }

    /** Returns the sentence, after a space, that says how a stopped policy continues. */
    static String describeResume(PolicyId id) {
        return " To continue, run attune tune resume " + id + ".";
    }

    /** Notifies people when the transaction commits. */
    void alert(TransactionBuilder transaction, TuningAlert.Kind kind, String message) {
        PolicyId id = at.policy().id();
        transaction.write(new TuningAlert(id.environment(), id.application(), id.name(), kind, message).raise());
    }

    /** Records an outcome for each of the decisions. */
    public void note(
            TransactionBuilder transaction,
            List<Long> decisions,
            OutcomeEntry.What what,
            String sentence,
            long release) {
        OutcomeEntry outcome = new OutcomeEntry(what, now, author, sentence, release);
        for (long each : decisions) transaction.put(TuneKeys.outcome(at.policy().id(), each, what), outcome.encode());
    }

    /** Adds an audit record. Its target is the key for an automatic change, and the policy for a user's action. */
    public void audit(TransactionBuilder transaction, String action, String key, String detail) {
        String target =
                leadership == null ? at.policy().id().toString() : at.policy().target() + " " + key;
        transaction.write(
                services.audit().record(author, action, target, Excerpts.truncate(detail, Release.MESSAGE_LENGTH_MAX)));
    }

    public void run(TransactionBuilder transaction) {
        KeyspaceClient.Done done = services.reads().run(transaction.txn());
        if (!done.succeeded())
            throw new AttuneException(ErrorCode.CONFLICT, "The policy was modified concurrently. Try again.");
    }
}
