package dev.attune.tuning.guard;

import dev.attune.tuning.control.Proposal;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ValueRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The safety checks of a change, in a fixed order. The first refusal ends the chain. The standing checks run even if
 * nothing is proposed, so that a record can show why the policy could not have acted.
 *
 * <p>An urgent proposal, such as one that relieves a hard goal in danger, is exempt from the minimum size, the
 * stabilization and the budget, because those limits would otherwise make the goal fail. It waits only for the urgent
 * cooldown, and costs no budget.
 *
 * @param range the valid values of the key; null for a non-numeric key
 */
public record GuardChain(@Nullable ValueRange range, Limits limits) {
    private static final int IN_FLIGHT_MAX = 1;

    /** A check that passes if its problem is empty. */
    private record StandingCheck(String name, RefusalReason reason, String problem) {}

    /**
     * Runs the standing checks, which apply whatever is proposed.
     *
     * @param missing describes the missing data; empty if there is none
     */
    public GuardOutcome checkStanding(Setting current, String missing, GuardFacts facts, GuardState state) {
        List<String> passed = new ArrayList<>();
        List<StandingCheck> checks = List.of(
                new StandingCheck("switch", RefusalReason.KILLED, facts.killed()),
                new StandingCheck("pin", RefusalReason.PINNED, facts.pinned()),
                new StandingCheck("freeze", RefusalReason.FROZEN, facts.frozen()),
                new StandingCheck("data", RefusalReason.NO_DATA, missing),
                new StandingCheck("progress", RefusalReason.BUSY, facts.busy()),
                new StandingCheck("owner", RefusalReason.CONFLICT, facts.owner()));
        for (StandingCheck check : checks) {
            if (!check.problem().isEmpty())
                return new GuardOutcome(check.reason(), check.problem(), current, "", passed, state);
            passed.add(check.name());
        }
        return new GuardOutcome(null, "", current, "", passed, state);
    }

    /** Runs the checks of a proposal that has passed the standing checks. */
    public GuardOutcome check(
            Proposal proposal, Setting current, GuardFacts facts, GuardState before, List<String> standing, long now) {
        return check(new Pass(proposal, ChangeKind.ADJUSTMENT, current, before, standing, now), facts);
    }

    /** Runs the checks that apply to a kind of change. */
    public GuardOutcome check(
            Proposal proposal,
            ChangeKind kind,
            Setting current,
            GuardFacts facts,
            GuardState before,
            List<String> standing,
            long now) {
        return check(new Pass(proposal, kind, current, before, standing, now), facts);
    }

    private static GuardOutcome check(Pass pass, GuardFacts facts) {
        Setting to = pass.clamped();
        if (pass.refusal == null) pass.checkSize(to);
        if (pass.refusal == null) to = pass.stabilized(to);
        if (pass.refusal == null) pass.checkCooldown();
        if (pass.refusal == null) pass.checkBudget(facts);
        if (pass.refusal == null) pass.checkNotBlocked(to);
        if (pass.refusal == null) pass.binding(to, facts);
        if (pass.refusal == null) pass.checkConcurrentChanges(facts);
        Setting allowed = pass.refusal == null ? to : pass.current;
        boolean free = pass.proposal.urgent() || pass.kind == ChangeKind.FURTHER_RELIEF;
        GuardState after = pass.refusal != null
                ? pass.state
                : free ? pass.state.withUrgentChange(pass.now) : pass.state.changed(pass.now);
        return new GuardOutcome(pass.refusal, pass.detail, allowed, pass.note, pass.passed, after);
    }

    /** One pass over the chain. */
    private final class Pass {
        final Proposal proposal;
        final ChangeKind kind;
        final Setting current;
        final long now;
        final List<String> passed;
        GuardState state;

        @Nullable RefusalReason refusal;

        String detail = "";
        String note = "";

        Pass(Proposal proposal, ChangeKind kind, Setting current, GuardState state, List<String> standing, long now) {
            this.kind = kind;
            this.proposal = proposal;
            this.current = current;
            this.state = state;
            this.now = now;
            this.passed = new ArrayList<>(standing);
        }

        private void refuse(RefusalReason why, String words) {
            refusal = why;
            detail = words;
        }

        /** Limits the step. Runs first, because the other checks evaluate the change that would really be made. */
        Setting clamped() {
            Setting to = proposal.to();
            if (range == null || !to.isNumber() || !current.isNumber()) return to;
            double from = current.number();
            int direction = (int) Math.signum(to.number() - from);
            boolean relief = proposal.urgent() || direction == range.relief().sign();
            double most = Math.max(range.step(), Math.abs(from) * (relief ? limits.stepRelief() : limits.stepUp()));
            double value = to.number();
            if (Math.abs(value - from) > most && kind != ChangeKind.RESTORE) {
                value = from + direction * most;
                note = "step limited to " + Setting.of(most).text();
            }
            double low = Math.max(range.min(), limits.low());
            double high = Math.min(range.max(), limits.high());
            if (value < low || value > high)
                note = "kept within " + Setting.of(low).text() + ".."
                        + Setting.of(high).text();
            // Rounds a relief onward, and any other move towards the current value so that it stays within the step
            // limit.
            double rounded = range.round(Math.max(low, Math.min(high, value)), relief ? direction : -direction);
            passed.add("bounds");
            return Setting.of(Math.max(low, Math.min(high, rounded)));
        }

        void checkSize(Setting to) {
            if (to.sameAs(current)) {
                refuse(RefusalReason.TOO_SMALL, "it would stay " + current.text());
            } else if (to.isNumber() && current.isNumber() && !proposal.urgent() && kind == ChangeKind.ADJUSTMENT) {
                double change = Math.abs(to.number() - current.number());
                double least =
                        Math.max(range == null ? 0 : range.step(), limits.deadBand() * Math.abs(current.number()));
                if (change < least * (1 - 1e-9))
                    refuse(
                            RefusalReason.TOO_SMALL,
                            Setting.of(change).text() + " (expected: >= "
                                    + Setting.of(least).text() + ")");
            }
            if (refusal == null) passed.add("size");
        }

        /** Limits a move in the unsafe direction to the safest proposal within the stabilization window. */
        Setting stabilized(Setting to) {
            if (range == null || !to.isNumber() || !current.isNumber() || limits.stabilizeMillis() == 0) return to;
            state = state.withProposal(to.number(), now, limits.stabilizeMillis());
            int safe = range.relief().sign();
            double direction = Math.signum(to.number() - current.number());
            if (proposal.urgent() || safe == 0 || direction == safe) return to;
            double chosen = to.number();
            for (GuardState.Wish wish : state.wishes())
                chosen = safe < 0 ? Math.min(chosen, wish.value()) : Math.max(chosen, wish.value());
            if (Math.signum(chosen - current.number()) != direction) {
                refuse(RefusalReason.STABILIZING, Setting.of(chosen).text() + " was wanted before");
                return current;
            }
            passed.add("caution");
            return Setting.of(chosen);
        }

        void checkCooldown() {
            long wait = proposal.urgent() ? limits.urgentCooldownMillis() : limits.cooldownMillis();
            if (state.changedMillis() != Long.MIN_VALUE && now - state.changedMillis() < wait)
                refuse(RefusalReason.COOLDOWN, (wait - (now - state.changedMillis())) / 1000 + " s left");
            else passed.add("cooldown");
        }

        void checkBudget(GuardFacts facts) {
            boolean exempt =
                    proposal.urgent() || (kind.relieves() && state.budget().perHour() > 0);
            if (!exempt) {
                if (state.budget().at(now).isEmpty())
                    refuse(
                            RefusalReason.BUDGET,
                            kind == ChangeKind.RESTORE
                                    ? "of the key; if the value swings back and forth, make steps.clear stricter or return.for longer"
                                    : "of the key");
                else if (facts.application().at(now).isEmpty()) refuse(RefusalReason.BUDGET, "of the application");
                else if (facts.cluster().at(now).isEmpty()) refuse(RefusalReason.BUDGET, "of the environment");
            }
            if (refusal == null) passed.add("budget");
        }

        void checkNotBlocked(Setting to) {
            for (BlockedRange each : state.quarantines())
                if (each.blocks(to, now))
                    refuse(RefusalReason.QUARANTINE, each.value().text() + " was undone");
            if (refusal == null) passed.add("quarantine");
        }

        /** Refuses an increase if the key is not the bottleneck, or if that is unknown. */
        void binding(Setting to, GuardFacts facts) {
            boolean growth = to.isNumber() && current.isNumber() && to.number() > current.number();
            if (growth && facts.binding() == GuardFacts.Binding.NO)
                refuse(RefusalReason.NOT_BINDING, "raising it cannot help");
            else if (growth && facts.binding() == GuardFacts.Binding.UNKNOWN)
                refuse(RefusalReason.NO_DATA, "whether the key limits anything");
            else passed.add("binding");
        }

        void checkConcurrentChanges(GuardFacts facts) {
            if (proposal.urgent() || kind.relieves()) passed.add("blast");
            else if (facts.changesInFlight() >= IN_FLIGHT_MAX) refuse(RefusalReason.BLAST, "of the application");
            else if (facts.changesInFlightCluster() >= GuardFacts.ENVIRONMENT_FULL)
                refuse(RefusalReason.BLAST, "of the environment");
            else passed.add("blast");
        }
    }
}
