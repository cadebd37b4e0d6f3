package dev.attune.tuning.policy;

import dev.attune.health.guards.GuardMetrics;
import dev.attune.health.guards.GuardSpec;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.series.Quality;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SentMetrics;
import dev.attune.signals.series.Steps;
import dev.attune.tuning.control.Controller;
import dev.attune.tuning.control.Goal;
import dev.attune.tuning.control.GoalController;
import dev.attune.tuning.control.KeyDirection;
import dev.attune.tuning.control.Model;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ThresholdController;
import dev.attune.tuning.control.ValueRange;
import dev.attune.tuning.decision.Decider;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.decision.OnMissing;
import dev.attune.tuning.guard.GuardChain;
import dev.attune.tuning.guard.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A policy that changes keys automatically.
 *
 * @param keys the tuned keys: one, or up to three in a stored policy with hill climbing
 * @param action the keys' file, and how a change is rolled out
 * @param binding the condition that the key is a bottleneck; null if the policy has none
 * @param rhythm the timing, the limits and the data requirements
 * @param unsupported why a stored policy with a removed field cannot run; empty if it can
 */
public record TuningPolicy(
        Metadata metadata,
        Mode mode,
        List<String> keys,
        Method method,
        Action action,
        @Nullable Expression binding,
        List<GuardSpec> guards,
        Rhythm rhythm,
        List<FreezeWindow> freezes,
        String unsupported)
        implements Policy {

    private static final List<Selector> LOG_SELECTORS =
            List.of(Selector.of("log_lines_total"), Selector.of("log_template_total"));
    private static final long PROBE_MILLIS = 7_200_000;

    /** Windows end up to two steps in the past. */
    private static final int LAG_STEPS = 2;

    /** The message for a goal that {@link #lacksDirection}. */
    public static final String NO_DIRECTION =
            "the goal does not say which values of the key help; add helps: higher or helps: lower";

    /** The upper limit of {@link #warmUpMillis}. */
    public static final long WARM_UP_MILLIS_MAX = 900_000;

    public TuningPolicy {
        keys = List.copyOf(keys);
        guards = List.copyOf(guards);
        freezes = List.copyOf(freezes);
        int most = method instanceof Method.ByClimb ? 3 : 1;
        if (keys.isEmpty() || keys.size() > most)
            throw new IllegalArgumentException("keys: " + keys.size() + " (expected: 1.." + most + ")");
    }

    /**
     * The timing, the limits and the data requirements of a policy.
     *
     * @param tickMillis the interval between two decisions
     * @param changesPerHour the budget of changes
     * @param steps the metric step of the node, which is also the shortest tick
     * @param limitsWithoutGain replaces {@code limits} for a goal without a gain, whose default steps are larger
     */
    public record Rhythm(
            long tickMillis,
            int changesPerHour,
            Limits limits,
            OnMissing onMissing,
            Quality quality,
            Steps steps,
            Limits limitsWithoutGain) {
        public Rhythm {
            long leastMillis = Math.max(1_000, steps.millis());
            if (tickMillis < leastMillis)
                throw new IllegalArgumentException(
                        "tick: " + tickMillis + " ms (expected: >= " + leastMillis / 1_000 + "s)");
        }
    }

    /** Returns the expressions that a decision needs, by the names that {@link Decider} uses. */
    public java.util.SortedMap<String, Expression> signals() {
        java.util.TreeMap<String, Expression> signals = new java.util.TreeMap<>();
        if (method instanceof Method.ByGoal goal) {
            signals.put("metric", goal.metric());
            if (goal.proxy() != null) signals.put(GoalController.PROXY, goal.proxy());
        }
        if (method instanceof Method.ByThreshold threshold) {
            signals.put("when", threshold.when());
            if (threshold.size() != null) signals.put("size", threshold.size());
            if (threshold.clear() != null) signals.put("clear", threshold.clear());
        }
        return signals;
    }

    /** Returns the selectors of all series that the policy reads, which the store must retain. */
    public List<Selector> selectors() {
        List<Selector> selectors = new ArrayList<>();
        for (Expression each : expressions()) {
            selectors.addAll(each.selectors());
            if (Stream.of("logs", "log_template", "log_messages")
                    .anyMatch(function -> Expression.calls(each.text(), function))) selectors.addAll(LOG_SELECTORS);
        }
        for (GuardSpec guard : guards) selectors.addAll(guard.selectors());
        for (String key : keys) selectors.addAll(new SizeUsage(this, key).selectors());
        QueueReadings.find(this).ifPresent(queue -> selectors.addAll(queue.selectors()));
        return selectors;
    }

    /**
     * Returns how long a new leader collects metrics before it acts: the longest window of the policy's signals and its
     * {@code binding} condition, at least one tick and at most {@value #WARM_UP_MILLIS_MAX} ms.
     */
    public long warmUpMillis() {
        long longest = rhythm.tickMillis();
        for (Expression each : signals().values()) longest = Math.max(longest, each.longestWindowMillis());
        if (binding != null) longest = Math.max(longest, binding.longestWindowMillis());
        return Math.min(longest, WARM_UP_MILLIS_MAX);
    }

    /** Returns the value by which this policy turns a feature off, if that is all that it does. */
    public Optional<Setting> offValue() {
        if (!(method instanceof Method.ByThreshold threshold)
                || threshold.controller().steps().size() != 1) return Optional.empty();
        Setting value = threshold.controller().steps().get(0).set();
        // The preset flag-off never clears, whichever value means off.
        boolean latches = threshold.clear() != null && threshold.clear().text().equals("false");
        boolean off = value.text().equalsIgnoreCase("false")
                || (latches && !value.text().isEmpty());
        return off ? Optional.of(value) : Optional.empty();
    }

    /** Returns the reason of the active freeze window; empty if there is none. */
    public String frozen(long nowMillis) {
        for (FreezeWindow each : freezes) if (each.holds(nowMillis)) return each.why();
        return "";
    }

    /**
     * Returns the decision function of the policy.
     *
     * @param version the version of the policy's text
     * @throws IllegalArgumentException if the policy cannot run, or is a goal without a range
     */
    public Decider decider(String version) {
        if (!unsupported.isEmpty()) throw new IllegalArgumentException(unsupported);
        @Nullable ValueRange range = action.range().orElse(null);
        Controller controller;
        Limits limits = rhythm.limits();
        if (method instanceof Method.ByGoal goal) {
            if (range == null) throw new IllegalArgumentException("range: none (expected: a range or an envelope)");
            Model prior = Double.isNaN(goal.gain()) ? null : new Model(goal.gain());
            controller = new GoalController(goal.goal(), prior, narrow(range), timing(goal), direction(goal, prior));
            if (prior == null) limits = rhythm.limitsWithoutGain();
        } else {
            ThresholdController threshold = ((Method.ByThreshold) method).controller();
            controller = range == null ? threshold : threshold.within(narrow(range));
        }
        return new Decider(
                metadata.name(),
                version,
                keys.get(0),
                controller,
                new GuardChain(range, limits),
                rhythm.tickMillis(),
                rhythm.onMissing());
    }

    /** Without {@code helps}, a target or the gain of a limit also asks for the headroom beyond the declared value. */
    private static KeyDirection direction(Method.ByGoal method, @Nullable Model prior) {
        Goal goal = method.goal();
        boolean limit = prior != null && prior.gain() * goal.wantedChange(goal.value()) < 0;
        boolean setPoint = method.helps() == 0 && (limit || goal.direction() == Goal.Direction.TRACK);
        boolean share = goal.value() < 1 && Expression.calls(method.metric().text(), "ratio");
        return new KeyDirection(method.helps(), method.reclaims() || setPoint, share, method.throughput() != null);
    }

    /** Returns whether this is a goal that does not say which direction of its key helps. */
    public boolean lacksDirection() {
        return method instanceof Method.ByGoal goal
                && goal.goal().direction() != Goal.Direction.TRACK
                && goal.helps() == 0
                && Double.isNaN(goal.gain())
                && action.range()
                        .filter(each -> each.relief() != ValueRange.Relief.NONE)
                        .isEmpty();
    }

    private GoalController.Timing timing(Method.ByGoal goal) {
        Steps steps = rhythm.steps();
        long window = goal.metric().longestWindowMillis();
        if (goal.throughput() != null)
            window = Math.max(window, goal.throughput().longestWindowMillis());
        return new GoalController.Timing(
                window,
                steps.times(steps.count(window) + LAG_STEPS),
                rhythm.limitsWithoutGain().stabilizeMillis(),
                steps.scale(PROBE_MILLIS));
    }

    /** Returns each instance's share of the total, but at least the lowest value; positive infinity without a total. */
    public double ceiling(int instances) {
        if (!Double.isFinite(action.total()) || instances == 0) return Double.POSITIVE_INFINITY;
        ValueRange range = narrow(action.range().orElseThrow());
        return range.clamp(range.round(action.total() / instances, -1));
    }

    /** Returns the part of a range that is within the envelope. */
    private ValueRange narrow(ValueRange range) {
        double low = Math.max(range.min(), rhythm.limits().low());
        double high = Math.min(range.max(), rhythm.limits().high());
        return new ValueRange(low, high, range.step(), range.scale(), range.relief());
    }

    /** Returns what is valid in this policy but probably not intended. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (method instanceof Method.ByThreshold threshold) warnings.addAll(threshold.warnings());
        if (lacksDirection()) warnings.add(NO_DIRECTION);
        for (Expression each : expressions()) warnings.addAll(each.findUnknownLogLevels());
        for (GuardSpec each : guards)
            if (each instanceof GuardSpec.Level level)
                warnings.addAll(level.expression().findUnknownLogLevels());
        return warnings.stream().distinct().toList();
    }

    /** Returns a sentence for each metric or label that the policy reads and no instance sends. */
    public List<String> findUnsentMetrics(SentMetrics sent) {
        // A preset also works without its throughput, which an application may not report.
        Expression optional = method instanceof Method.ByGoal goal && goal.preset() ? goal.throughput() : null;
        return Stream.concat(
                        expressions().stream()
                                .filter(each -> !each.equals(optional))
                                .flatMap(each -> each.selectors().stream())
                                .map(sent::findProblem),
                        guards.stream().map(each -> GuardMetrics.findProblem(each, sent)))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    /** Returns all expressions except those of the guards. */
    public List<Expression> expressions() {
        List<Expression> all = new ArrayList<>(signals().values());
        if (method instanceof Method.ByGoal goal && goal.throughput() != null) all.add(goal.throughput());
        if (binding != null) all.add(binding);
        return all;
    }
}
