package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.KeyChange;
import dev.attune.autopilot.tuning.state.LeaderTerm;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.RolloutEnd;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.autopilot.tuning.state.TransactionBuilder;
import dev.attune.model.AttuneException;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.notify.event.TuningAlert;
import dev.attune.services.policies.ManualOverride;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.ClimbDecision;
import dev.attune.tuning.decision.ClimbDecision.Step;
import dev.attune.tuning.decision.ClimbMemory;
import dev.attune.tuning.decision.ClimbTick;
import dev.attune.tuning.decision.Climber;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the decisions of a hill climbing policy. A trial starts in the transaction of its decision. Its end is
 * decided in one transaction, and then applied with rollout commands that every iteration retries until the rollout has
 * ended. A new leader therefore completes what the previous one decided.
 */
final class ClimbWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ClimbWriter.class);

    private final TuningServices services;
    private final PolicyContext at;
    private final DecisionLog log;
    private final PolicyChanges changes;

    ClimbWriter(TuningServices services, PolicyContext at, LeaderTerm leadership) {
        this.services = services;
        this.at = at;
        this.log = new DecisionLog(services, at, leadership);
        this.changes = log.changes();
    }

    /**
     * Makes a decision and commits it.
     *
     * @param handPins the pins to create for keys that a user has changed
     */
    void decide(TargetFile file, ClimbTick tick, Map<String, ManualOverride> handPins) {
        Climber climber = at.policy().climber();
        ClimbMemory memory = at.state().climb();
        ClimbDecision decision = climber.decide(tick, memory);
        if (decision.step() != Step.TRY) {
            record(decision, handPins);
            return;
        }
        try {
            tryOut(file, decision);
        } catch (RuntimeException failure) {
            String why = DecisionLog.describePermanentRefusal(failure);
            if (why.isEmpty()) throw failure;
            ClimbTick frozen = tick.withFacts(tick.facts()
                    .withOverrides(tick.facts().killed(), tick.facts().pinned(), why));
            record(climber.decide(frozen, memory), handPins);
        }
    }

    private void tryOut(TargetFile file, ClimbDecision decision) {
        DecisionEntry entry = entry(decision);
        DecisionEntry.Said said = entry.said();
        KeyChange change =
                new KeyChange(List.of(entry.number()), file, said.key(), said.from(), said.to(), said.sentence());
        changes.tryOut(change, decision.tick().trial(), after(decision, entry), (transaction, effect) -> {
            log.add(transaction, entry.with(effect));
            changes.audit(transaction, "tune.try", said.key(), said.sentence());
        });
        services.metrics().decided(at.policy().id(), said);
    }

    private void record(ClimbDecision decision, Map<String, ManualOverride> handPins) {
        PolicyState.Moving moving = at.state().moving();
        boolean won = decision.step() == Step.WON;
        DecisionEntry entry = entry(decision);
        if (won && moving != null) entry = entry.with(new DecisionEntry.Effect(0, moving.rollout()));
        TransactionBuilder transaction =
                log.begin(entry, after(decision, entry), decision.step() == Step.ASKED, handPins);
        if (won) {
            transaction.when(at.snapshot().requireNoNewOverride(at.policy().id(), decision.key()));
            log.spend(transaction, entry.atMillis());
            changes.audit(transaction, "tune.apply", decision.key(), decision.sentence());
        }
        log.write(transaction, entry);
        if (!decision.step().endsTrial() || moving == null) return;
        LOG.info("event=tuning-trial-ended policy={} {}", at.policy().id(), decision.sentence());
        command(moving, won ? RolloutControl.Kind.PROMOTE : RolloutControl.Kind.ABORT, decision.reason());
    }

    private PolicyState after(ClimbDecision decision, DecisionEntry entry) {
        return at.state().decided(entry, decision.after(), decision.candidate().text());
    }

    private DecisionEntry entry(ClimbDecision decision) {
        DecisionEntry.Said said = new DecisionEntry.Said(
                decision.key(),
                decision.step().name(),
                decision.refusal() == null ? "" : decision.refusal().name(),
                decision.from().text(),
                decision.candidate().text(),
                decision.sentence(),
                log.health(false, false, decision.refusal(), decision.tick().nowMillis()));
        return log.entry(decision.tick().nowMillis(), null, said, decision.toBytes());
    }

    /** Ignores a failure, because the decision is stored and the next iteration retries the command. */
    private void command(PolicyState.Moving moving, RolloutControl.Kind kind, String reason) {
        PolicyId id = at.policy().id();
        try {
            services.rollouts()
                    .command(id.environment(), moving.rollout(), new RolloutControl(kind, id.principal(), reason));
        } catch (AttuneException e) {
            LOG.debug("event=tuning-trial-not-ended policy={}", id, e);
        }
    }

    /**
     * Drives a trial to the end that was decided, and records the outcome once its rollout has ended.
     *
     * @param rollout null if it no longer exists
     * @param forbidden whether changes are currently forbidden
     */
    void finish(PolicyState.Moving moving, @Nullable Rollout rollout, boolean forbidden, long now) {
        DecisionEntry.Said last = at.state().last();
        boolean won = last != null && last.outcome().equals(Step.WON.name());
        RolloutRecord record = rollout == null ? null : rollout.record();
        Optional<RolloutEnd> end = RolloutEnd.of(record);
        if (end.isPresent()) {
            settle(moving, won, end.get(), now);
            return;
        }
        boolean onTrial = record != null
                && (record.phase() == Phase.PENDING
                        || (record.phase() == Phase.STAGE && record.at().stage() == 0));
        // A rollout that is already being promoted or rolled back continues on its own.
        if (!onTrial) return;
        if (won && !forbidden) {
            command(moving, RolloutControl.Kind.PROMOTE, "it was better");
            return;
        }
        command(moving, RolloutControl.Kind.ABORT, won ? "automation was stopped" : "the trial is over");
    }

    private void settle(PolicyState.Moving moving, boolean won, RolloutEnd end, long now) {
        PolicyState next = end.committed()
                ? at.state().moving(null).changed(at.key(), moving.from(), moving.to(), now)
                : at.state().moving(null).changed(at.key(), moving.to(), moving.from(), now);
        List<Long> decisions = List.of(won ? at.state().number() : moving.decision());
        OutcomeEntry.What what = end.committed() ? OutcomeEntry.What.KEPT : OutcomeEntry.What.REVERTED;
        if (won && end.committed()) {
            boolean unguarded = at.policy().spec().guards().isEmpty();
            next = next.expecting(moving.to())
                    .verifying(new PolicyState.Verifying(now, now, moving.from(), decisions, unguarded));
        } else if (end.gaveWay()) {
            what = OutcomeEntry.What.OVERTAKEN;
        } else if (won) {
            next = next.rolledBack(at.key(), Setting.of(moving.to()), Setting.of(moving.from()), now);
            services.metrics().reverted(at.policy().id());
        } else if (end.committed()) {
            // A user promoted it, so the search continues from that value.
            what = OutcomeEntry.What.OVERTAKEN;
        }
        TransactionBuilder transaction = changes.begin(next);
        String sentence = "Rollout " + moving.rollout() + " ended: " + end.words() + ".";
        if (won && what == OutcomeEntry.What.REVERTED) changes.alert(transaction, TuningAlert.Kind.REVERT, sentence);
        // If the value is being verified, the outcome is recorded after that.
        if (next.verifying() == null) changes.note(transaction, decisions, what, sentence, 0);
        changes.run(transaction);
    }
}
