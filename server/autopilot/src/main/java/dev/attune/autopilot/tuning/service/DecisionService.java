package dev.attune.autopilot.tuning.service;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.autopilot.tuning.engine.PolicyChanges;
import dev.attune.autopilot.tuning.engine.TuningServices;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.KeyChange;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.autopilot.tuning.state.TransactionBuilder;
import dev.attune.model.AttuneException;
import dev.attune.model.CallerNames;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.Decider;
import dev.attune.tuning.decision.Memory;
import dev.attune.tuning.decision.RecordedDecision;
import java.util.ArrayList;
import java.util.List;

/**
 * Approves, rejects and rolls back the decisions of policies on behalf of a caller. Any node serves any call. Each is a
 * transaction that is conditional on the policy's state, so calls and the leader's ticks never overwrite each other.
 * The methods block. They fail with {@code CONFLICT} if the state changed concurrently, and can then be retried.
 */
public final class DecisionService {
    private final TuningServices services;
    private final PolicyQueryService views;

    public DecisionService(TuningServices services, PolicyQueryService views) {
        this.services = services;
        this.views = views;
    }

    /** The result of an approval: the approvals given and needed, and the change that the last one triggered. */
    public record Approved(int approvals, int needed, DecisionEntry.Effect effect) {}

    /** Approves a proposal. The last required approval applies it. */
    public Approved approve(Principal caller, PolicyId id, long number) {
        String who = caller.name();
        PolicyContext at = views.one(caller, Verb.APPROVE, id);
        PolicyState.Asked asked = asked(at, number);
        List<String> approvers = new ArrayList<>(asked.approvers());
        if (approvers.stream().noneMatch(each -> CallerNames.isSame(each, who))) approvers.add(who);
        int needed = Math.max(1, at.approvals());
        if (approvers.size() >= needed) return new Approved(approvers.size(), approvers.size(), make(at, asked, who));
        PolicyChanges changes = PolicyChanges.by(who, services, at);
        TransactionBuilder transaction = changes.begin(at.state()
                .asking(new PolicyState.Asked(number, asked.from(), asked.to(), asked.untilMillis(), approvers)));
        changes.audit(transaction, "tune.approve", at.key(), "decision " + number);
        changes.run(transaction);
        return new Approved(approvers.size(), needed, DecisionEntry.Effect.NOTHING);
    }

    private PolicyState.Asked asked(PolicyContext at, long number) {
        PolicyState.Asked asked = at.state().asked();
        if (asked == null || asked.decision() != number || asked.untilMillis() <= now())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Decision " + number + " does not wait for anybody (open: "
                            + (asked == null ? "none" : String.valueOf(asked.decision())) + ").");
        return asked;
    }

    private DecisionEntry.Effect make(PolicyContext at, PolicyState.Asked asked, String who) {
        PolicyQueryService.Shown shown = views.decision(at.policy().id(), asked.decision());
        TargetFile file = views.file(at);
        DecisionEntry entry = shown.entry();
        String key = entry.said().key();
        requireFree(at, file, key, asked.from());
        String why = "Agreed to by " + who + ": " + entry.said().sentence();
        KeyChange change = new KeyChange(List.of(asked.decision()), file, key, asked.from(), asked.to(), why);
        PolicyChanges changes = PolicyChanges.by(who, services, at);
        PolicyChanges.Recording record = (transaction, effect) -> {
            changes.audit(transaction, "tune.approve", key, why);
            changes.note(transaction, change.decisions(), OutcomeEntry.What.APPROVED, why, effect.release());
        };

        if (RecordedDecision.isOfHillClimbing(entry.recordBytes())) throw changedSince();
        RecordedDecision recorded = RecordedDecision.read(entry.recordBytes());
        if (!recorded.version().equals(at.policy().version())) throw changedSince();
        Decider decider = at.policy().decider();
        Memory memory = decider.afterApproval(recorded, at.state().remembered(), now());
        return changes.apply(change, at.state().withMemory(memory), record);
    }

    private static AttuneException changedSince() {
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "The policy was changed since (expected: wait for what it asks for now).");
    }

    /** Throws if a kill switch, pin, freeze, rollout or changed value forbids the change. Approval overrides none. */
    private void requireFree(PolicyContext at, TargetFile file, String key, String from) {
        long now = now();
        PolicyId id = at.policy().id();
        require(at.app().describeOff(at.policy(), now), "Automation is switched off: ");
        require(at.snapshot().pinned(id, key, now), "The key is pinned: ");
        require(at.policy().spec().frozen(now), "Changes are frozen: ");
        require(at.view().frozen(now), "Changes are frozen: ");
        require(services.describeLock(at), "Another change is in progress: ");
        requireValue(file, key, from, "");
    }

    private static void require(String held, String what) {
        if (!held.isEmpty()) throw new AttuneException(ErrorCode.FAILED_PRECONDITION, what + held + ".");
    }

    private static void requireValue(TargetFile file, String key, String expected, String hint) {
        String value = file.setting(key).map(Setting::text).orElse("");
        if (!value.equals(expected))
            throw new AttuneException(
                    ErrorCode.CONFLICT, key + " is " + value + " by now (expected: " + expected + hint + ")");
    }

    /** Rejects a proposal, and temporarily blocks its value. */
    public void reject(Principal caller, PolicyId id, long number, String reason) {
        String who = caller.name();
        PolicyContext at = views.one(caller, Verb.APPROVE, id);
        PolicyState.Asked asked = asked(at, number);
        // Blocks the value as if it had been tried, so that the next tick does not propose it again.
        PolicyState blocked = at.state().withBlockedValue(Setting.of(asked.to()), Setting.of(asked.from()), now());
        String sentence = "Declined by " + who + (reason.isEmpty() ? "." : ": " + reason);
        PolicyChanges changes = PolicyChanges.by(who, services, at);
        TransactionBuilder transaction = changes.begin(blocked.asking(null));
        changes.note(transaction, List.of(number), OutcomeEntry.What.REJECTED, sentence, 0);
        changes.audit(transaction, "tune.reject", at.key(), sentence);
        changes.run(transaction);
    }

    /** Rolls a change back. Returns the new release, or 0 if the change's running rollout was aborted instead. */
    public long revert(Principal caller, PolicyId id, long number, String reason) {
        String who = caller.name();
        PolicyContext at = views.one(caller, Verb.ROLLBACK, id);
        PolicyQueryService.Shown shown = views.decision(id, number);
        PolicyState.Moving moving = at.state().moving();
        if (moving != null && moving.decision() == number) {
            services.rollouts()
                    .command(
                            id.environment(),
                            moving.rollout(),
                            new RolloutControl(RolloutControl.Kind.ABORT, who, reason));
            return 0L;
        }
        DecisionEntry.Said said = shown.entry().said();
        boolean made = !shown.entry().made().equals(DecisionEntry.Effect.NOTHING)
                || shown.outcomes().stream().anyMatch(each -> each.what() == OutcomeEntry.What.APPROVED);
        if (!made || said.from().equals(said.to()))
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "Decision " + number + " changed nothing.");
        String sentence = who + " undoes the change of " + said.key() + ", from " + said.to() + " to " + said.from()
                + (reason.isEmpty() ? "." : ", as " + reason + ".");
        TargetFile file = views.file(at);
        requireValue(file, said.key(), said.to(), "; set it by hand");
        KeyChange back = new KeyChange(List.of(number), file, said.key(), said.to(), said.from(), sentence);
        return PolicyChanges.by(who, services, at).revert(back).release();
    }

    private long now() {
        return services.clock().millis();
    }
}
