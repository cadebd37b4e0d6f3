package dev.attune.tuning.decision;

import dev.attune.tuning.control.HillClimb;
import dev.attune.tuning.control.SafetyBound;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.ClimbDecision.Step;
import dev.attune.tuning.guard.GuardChain;
import dev.attune.tuning.guard.GuardFacts;
import dev.attune.tuning.guard.GuardOutcome;
import dev.attune.tuning.guard.GuardState;
import dev.attune.tuning.guard.RefusalReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The decision function of a hill climbing policy. It reads only the tick and the memory, so every decision can be
 * replayed from its record.
 *
 * @param policy the policy's name
 * @param version the policy's version, with the hash of its text
 * @param keys the keys that the policy changes
 * @param climb the search algorithm
 * @param guards the safety checks
 * @param trialMillis how long a candidate runs before it is evaluated, unless the difference is clear earlier
 */
public record Climber(
        String policy, String version, List<String> keys, HillClimb climb, GuardChain guards, long trialMillis) {
    /** A trial that has too little data after this multiple of its duration counts as lost. */
    private static final int TIMEOUT_FACTOR = 3;

    /** A difference ends a trial early if it exceeds this share and this many standard errors. */
    private static final double CLEAR_MIN = 0.1;

    private static final double CLEAR_ERRORS = 4;
    /** A clear loss needs one window. A clear gain needs two, because it is released to all instances. */
    private static final int CLEAR_GAIN_WINDOWS = 2;

    private static final String NEXT = "that is the next step of the climb";
    private static final double ACKNOWLEDGED_MIN = 0.9;

    private static final double DAY_MILLIS = 24 * 3_600_000.0;

    public Climber {
        keys = List.copyOf(keys);
        if (trialMillis <= 0) throw new IllegalArgumentException("trialMillis: " + trialMillis + " (expected: > 0)");
    }

    /** Runs one tick. */
    public ClimbDecision decide(ClimbTick tick, ClimbMemory memory) {
        if (memory.hasRunningTrial()) return evaluateTrial(tick, memory);
        if (tick.mode() == Mode.OFF) return ended(tick, memory, Step.OFF, "the policy is off", memory);
        return next(tick, memory);
    }

    private ClimbDecision evaluateTrial(ClimbTick tick, ClimbMemory memory) {
        ClimbTick.Measured seen = tick.measured();
        HillClimb.State search = memory.search();
        SafetyBound caution = memory.caution().measured(climb.places(search, search.turn()), seen.candidateLoad());
        if (!seen.broken().isEmpty())
            return concludeTrial(
                    tick, memory, caution, trial(tick, memory, zeroIfNaN(seen.difference()), 0, true), seen.broken());
        String forbidden = findAbortReason(tick);
        if (!forbidden.isEmpty()) {
            ClimbMemory after = memory.afterTrial(search, memory.caution(), memory.guards(), tick.nowMillis());
            return trialDecision(tick, memory, Step.WITHDRAWN, forbidden, after);
        }
        if (tick.trial().appliedMillis() == ClimbTick.NOT_YET)
            return trialDecision(tick, memory, Step.WATCH, "not all of them have it yet", memory);
        if (isClear(seen))
            return concludeTrial(tick, memory, caution, trial(tick, memory), "it plainly " + describe(seen));
        long runs = tick.nowMillis() - tick.trial().appliedMillis();
        if (runs < trialMillis)
            return trialDecision(
                    tick, memory, Step.WATCH, "they have had it for " + Math.max(0, runs) / 1_000 + " s", memory);
        if (!seen.missing().isEmpty() || Double.isNaN(seen.difference())) {
            if (runs < TIMEOUT_FACTOR * trialMillis)
                return trialDecision(tick, memory, Step.WATCH, "too little is known: " + seen.missing(), memory);
            HillClimb.Trial unknown = trial(tick, memory, 0, Double.POSITIVE_INFINITY, false);
            return concludeTrial(tick, memory, memory.caution(), unknown, "too little was measured: " + seen.missing());
        }
        return concludeTrial(tick, memory, caution, trial(tick, memory), "it " + describe(seen));
    }

    private static boolean isClear(ClimbTick.Measured seen) {
        double size = Math.abs(seen.difference());
        int enough = seen.difference() > 0 ? CLEAR_GAIN_WINDOWS : 1;
        return seen.windows() >= enough && size > CLEAR_MIN && size > CLEAR_ERRORS * seen.standardError();
    }

    private static String describe(ClimbTick.Measured seen) {
        return String.format(
                Locale.ROOT, "measured %+.1f %% (\u00b1 %.1f)", seen.difference() * 100, seen.standardError() * 100);
    }

    /** Returns why a trial must be aborted regardless of its measurements; empty if it may continue. */
    private static String findAbortReason(ClimbTick tick) {
        GuardFacts facts = tick.facts();
        if (!tick.trial().spoilt().isEmpty()) return tick.trial().spoilt();
        if (tick.mode().compareTo(Mode.APPROVE) < 0) return "the policy may not try by itself any more";
        if (!facts.killed().isEmpty()) return describe(RefusalReason.KILLED, facts.killed());
        if (!facts.pinned().isEmpty()) return describe(RefusalReason.PINNED, facts.pinned());
        if (!facts.frozen().isEmpty()) return describe(RefusalReason.FROZEN, facts.frozen());
        return facts.busy().isEmpty() ? "" : describe(RefusalReason.BUSY, facts.busy());
    }

    private static HillClimb.Trial trial(ClimbTick tick, ClimbMemory memory) {
        ClimbTick.Measured seen = tick.measured();
        return trial(tick, memory, seen.difference(), seen.standardError(), false);
    }

    private static HillClimb.Trial trial(
            ClimbTick tick, ClimbMemory memory, double difference, double standardError, boolean broken) {
        double instances = Math.max(1, tick.trial().instances());
        double day = Math.max(0, tick.nowMillis() - memory.trialSinceMillis()) / DAY_MILLIS;
        return new HillClimb.Trial(
                difference, standardError, broken, tick.trial().trying() / instances * day);
    }

    private ClimbDecision concludeTrial(
            ClimbTick tick, ClimbMemory memory, SafetyBound caution, HillClimb.Trial trial, String reason) {
        HillClimb.State before = memory.search();
        long now = tick.nowMillis();
        HillClimb.State after = climb.after(before, trial, tick.measured().reward(), now);
        boolean won = !climb.places(after, -1).equals(climb.places(before, -1));
        GuardState state = memory.guards();
        int turn = before.turn();
        if (trial.broken())
            state = state.rolledBack(
                    ClimbMemory.of(keys.get(turn), candidateValues(before).get(turn)),
                    Setting.of(climb.incumbent(before)[turn]),
                    now);
        Step step = trial.broken() ? Step.HURT : won ? Step.WON : Step.LOST;
        return trialDecision(tick, memory, step, reason, memory.afterTrial(after, caution, state, now));
    }

    private ClimbDecision next(ClimbTick tick, ClimbMemory memory) {
        for (Setting each : tick.current())
            if (!each.isNumber())
                return refused(tick, memory, memory, RefusalReason.NO_DATA, each.text() + " is no number");
        long now = tick.nowMillis();
        double[] current = tick.current().stream().mapToDouble(Setting::number).toArray();
        HillClimb.State search = climb.follow(memory.search(), current, now);
        ClimbMemory here = memory.withSearch(search, memory.caution());
        GuardOutcome standing = guards.checkStanding(
                tick.current().get(search.turn()), tick.measured().missing(), tick.facts(), here.guards());
        if (standing.refusal() != null) return refused(tick, memory, here, standing.refusal(), standing.detail());
        if (tick.acknowledged() < ACKNOWLEDGED_MIN) {
            String have = StrictMath.round(tick.acknowledged() * 100) + " % have it";
            return refused(tick, memory, here, RefusalReason.UNACKNOWLEDGED, have);
        }
        double reward = zeroIfNaN(tick.measured().reward());
        SafetyBound caution = here.caution()
                .measured(climb.places(search, -1), tick.measured().load());
        search = climb.resumeIfShifted(search, reward, now);
        if (!search.converged())
            search = climb.findAllowedTrial(search, each -> allowed(each, caution, memory, tick), reward, now);
        ClimbMemory looked = here.withSearch(search, caution);
        if (search.converged()) return ended(tick, memory, Step.REST, "no step around is better or allowed", looked);
        if (climb.candidate(search, now).length == 0)
            return ended(tick, memory, Step.REST, "trials have cost enough for a day", looked);
        return startTrial(tick, memory, looked);
    }

    private boolean allowed(HillClimb.State search, SafetyBound caution, ClimbMemory memory, ClimbTick tick) {
        int turn = search.turn();
        Setting candidate = candidateValues(search).get(turn);
        boolean growth = candidate.number() > climb.incumbent(search)[turn];
        GuardFacts.Binding binding = tick.facts().binding();
        if (growth && (binding == GuardFacts.Binding.NO || binding == GuardFacts.Binding.UNKNOWN)) return false;
        return caution.allows(climb.places(search, turn))
                && !memory.blocks(keys.get(turn), candidate, tick.nowMillis());
    }

    /** Runs the safety checks of a new trial, then starts, proposes or recommends it according to the mode. */
    private ClimbDecision startTrial(ClimbTick tick, ClimbMemory memory, ClimbMemory looked) {
        long now = tick.nowMillis();
        GuardFacts facts = tick.facts();
        GuardState state = looked.guards();
        long wait = state.changedMillis() == Long.MIN_VALUE
                ? 0
                : guards.limits().cooldownMillis() - (now - state.changedMillis());
        if (wait > 0) return refused(tick, memory, looked, RefusalReason.COOLDOWN, wait / 1_000 + " s left");
        if (state.budget().at(now).isEmpty()) return refused(tick, memory, looked, RefusalReason.BUDGET, "of the keys");
        // A trial is charged to the keys' budget, and a release to all instances to these two.
        if (facts.application().at(now).isEmpty())
            return refused(tick, memory, looked, RefusalReason.BUDGET, "of the application");
        if (facts.cluster().at(now).isEmpty())
            return refused(tick, memory, looked, RefusalReason.BUDGET, "of the environment");
        if (facts.changesInFlight() > 0)
            return refused(tick, memory, looked, RefusalReason.BLAST, "of the application");
        if (facts.changesInFlightCluster() >= GuardFacts.ENVIRONMENT_FULL)
            return refused(tick, memory, looked, RefusalReason.BLAST, "of the environment");
        if (tick.trial().trying() >= tick.trial().instances())
            return refused(tick, memory, looked, RefusalReason.NO_DATA, "nobody is left to compare with");
        List<Setting> to = candidateValues(looked.search());
        if (!looked.tripped().isEmpty())
            return decision(tick, memory, Step.SHOWN, to, "the climb is tripped: " + looked.tripped(), looked);
        return switch (tick.mode()) {
            case AUTO -> decision(tick, memory, Step.TRY, to, NEXT, looked.trying(now));
            case APPROVE -> decision(tick, memory, Step.ASKED, to, NEXT, looked);
            default -> decision(tick, memory, Step.SHOWN, to, "the policy may not try by itself", looked);
        };
    }

    private ClimbDecision refused(
            ClimbTick tick, ClimbMemory before, ClimbMemory after, RefusalReason refusal, String detail) {
        String reason = describe(refusal, detail) + " [" + refusal + "]";
        return new ClimbDecision(
                policy, version, keys, tick, before, Step.REFUSED, tick.current(), refusal, reason, after);
    }

    private static String describe(RefusalReason refusal, String detail) {
        return refusal.words() + (detail.isEmpty() ? "" : " (" + detail + ")");
    }

    private ClimbDecision ended(ClimbTick tick, ClimbMemory before, Step step, String reason, ClimbMemory after) {
        return decision(tick, before, step, tick.current(), reason, after);
    }

    /** Returns a decision about the running trial. */
    private ClimbDecision trialDecision(
            ClimbTick tick, ClimbMemory before, Step step, String reason, ClimbMemory after) {
        return decision(tick, before, step, candidateValues(before.search()), reason, after);
    }

    private ClimbDecision decision(
            ClimbTick tick, ClimbMemory before, Step step, List<Setting> to, String reason, ClimbMemory after) {
        @Nullable RefusalReason none = null;
        return new ClimbDecision(policy, version, keys, tick, before, step, to, none, reason, after);
    }

    private static double zeroIfNaN(double value) {
        return Double.isNaN(value) ? 0 : value;
    }

    /** Returns the values of the next candidate. */
    private List<Setting> candidateValues(HillClimb.State search) {
        List<Setting> settings = new ArrayList<>();
        for (double each : climb.nextValues(search)) settings.add(Setting.of(each));
        return settings;
    }
}
