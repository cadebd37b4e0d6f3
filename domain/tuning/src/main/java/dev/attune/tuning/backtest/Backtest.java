package dev.attune.tuning.backtest;

import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.SignalQuery;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.Decider;
import dev.attune.tuning.decision.Decision;
import dev.attune.tuning.decision.Memory;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.decision.Outcome;
import dev.attune.tuning.decision.Tick;
import dev.attune.tuning.guard.Budget;
import dev.attune.tuning.guard.GuardFacts;
import dev.attune.tuning.guard.RefusalReason;
import dev.attune.tuning.policy.PolicyInputs;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Evaluates a policy at every tick of a recorded period, as if it had been allowed to act. The run is open loop: the
 * recorded metrics do not react to the simulated changes. It shows how often a policy would have fired and what would
 * have stopped it, but not how well its values would have performed.
 */
public final class Backtest {
    /** The maximum number of ticks in one run. */
    public static final int TICKS_MAX = 10_000;

    private static final int EXCERPT_LENGTH = 512;
    private static final int CHANGES_LISTED_MAX = 200;

    private Backtest() {}

    /**
     * The result of a backtest.
     *
     * @param ticks the number of evaluated ticks
     * @param changes the number of changes that would have been made
     * @param told the first of those changes
     * @param codes the number of refusals by code; {@code NOTHING} counts the ticks that proposed no change
     * @param low the lowest value that the key would have had; NaN for a non-numeric key
     * @param high the highest such value
     */
    public record Report(
            int ticks, int changes, List<Change> told, SortedMap<String, Integer> codes, double low, double high) {
        public Report {
            told = List.copyOf(told);
            codes = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(codes));
        }
    }

    /** A change that would have been made. */
    public record Change(long atMillis, Setting from, Setting to, String reason) {}

    /**
     * Runs a backtest.
     *
     * @param query the metrics, which are queried at each tick
     * @param facts returns the other inputs of expressions, given the value that the key would have
     * @param start the initial value of the key
     */
    public static Report run(
            TuningPolicy policy,
            Decider decider,
            SignalQuery query,
            Function<Setting, Facts> facts,
            Setting start,
            Span span) {
        long tickMillis = policy.rhythm().tickMillis();
        long count = Math.max(0, (span.toMillis() - span.fromMillis()) / tickMillis);
        if (count > TICKS_MAX)
            throw new IllegalArgumentException("ticks: " + count + " (expected: <= " + TICKS_MAX + ")");
        Memory memory = Memory.start(policy.rhythm().changesPerHour(), span.fromMillis());
        Budget budget = Budget.full(20, span.fromMillis());
        Setting current = start;
        Facts currentFacts = facts.apply(start);
        List<Change> told = new ArrayList<>();
        TreeMap<String, Integer> codes = new TreeMap<>();
        double low = start.number();
        double high = start.number();
        int changes = 0;
        for (long i = 1; i <= count; i++) {
            long now = span.fromMillis() + i * tickMillis;
            PolicyInputs inputs = PolicyInputs.read(policy, query.at(now), currentFacts, tickMillis, memory.threshold())
                    .withDeclared(start);
            GuardFacts guardFacts = GuardFacts.none(now)
                    .withOverrides("", "", policy.frozen(now))
                    .binding(inputs.binding())
                    .budgets(budget.at(now), Budget.full(60, now));
            Tick tick = new Tick(now, tickMillis, Mode.AUTO, current, start, 1, inputs.signals(), guardFacts);
            Decision decision = decider.decide(tick, memory);
            memory = decision.after();
            if (decision.applies()) {
                Setting to = decision.guards().to();
                if (changes++ < CHANGES_LISTED_MAX)
                    told.add(new Change(
                            now,
                            shorten(current),
                            shorten(to),
                            shorten(decision.proposal().reason())));
                current = to;
                currentFacts = facts.apply(to);
                if (!decision.proposal().urgent()) budget = budget.at(now).spend();
                low = Math.min(low, to.number());
                high = Math.max(high, to.number());
            } else {
                RefusalReason refusal = decision.guards().refusal();
                String code = refusal != null
                        ? refusal.name()
                        : decision.outcome() == Outcome.RECOMMENDED ? RefusalReason.TRIPPED.name() : "NOTHING";
                codes.merge(code, 1, Integer::sum);
            }
        }
        return new Report((int) count, changes, told, codes, low, high);
    }

    /** A recorded period. */
    public record Span(long fromMillis, long toMillis) {
        public Span {
            if (fromMillis < 0 || toMillis < fromMillis)
                throw new IllegalArgumentException("span: " + fromMillis + ".." + toMillis + " (expected: rising)");
        }
    }

    private static Setting shorten(Setting value) {
        return value.text().length() <= EXCERPT_LENGTH ? value : Setting.of(shorten(value.text()));
    }

    private static String shorten(String text) {
        return text.length() <= EXCERPT_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(EXCERPT_LENGTH, -1)) + "…";
    }
}
