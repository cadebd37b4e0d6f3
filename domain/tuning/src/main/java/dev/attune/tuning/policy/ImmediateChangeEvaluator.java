package dev.attune.tuning.policy;

import dev.attune.tuning.expression.Evaluation;
import dev.attune.tuning.expression.Expression;
import dev.attune.tuning.expression.Facts;
import dev.attune.tuning.signal.Disturbances;
import dev.attune.tuning.signal.Reading;
import dev.attune.tuning.signal.Selector;
import dev.attune.tuning.signal.SentMetrics;
import dev.attune.tuning.signal.SignalQuery;
import dev.attune.tuning.statistic.SequentialCounts;
import dev.attune.tuning.statistic.SequentialCounts.Count;
import dev.attune.tuning.verdict.BeforeAfter;
import dev.attune.tuning.verdict.Guard;
import dev.attune.tuning.verdict.GuardVerdict;
import dev.attune.tuning.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Evaluates the guards of an immediate change against each metric's previous hour. There is no control group. Each
 * point covers six steps, because shorter ones are too strongly correlated.
 *
 * @param query the application's current metrics
 * @param facts the inputs of expressions other than metrics
 * @param changedAtMillis when the instances applied the new value
 */
public record ImmediateChangeEvaluator(SignalQuery query, Facts facts, long changedAtMillis) {
    private static final int STEPS_PER_POINT = 6;
    private static final int POINTS_BEFORE = 60;
    private static final int POINTS_AFTER_MAX = 120;
    private static final double NEW_ERROR_LINES = 3;
    private static final double ALPHA = 0.01;

    /** Returns the verdict of each guard. */
    public List<GuardVerdict> evaluate(List<GuardSpec> guards) {
        long critical = guards.stream().filter(each -> each.guard().critical()).count();
        List<GuardVerdict> verdicts = new ArrayList<>();
        SentMetrics sent = query.sentMetrics();
        StageReadings.Change change = new StageReadings.Change(changedAtMillis, changedAtMillis);
        for (GuardSpec guard : guards) {
            GuardSpec each = HttpMetrics.resolve(guard, sent);
            Optional<GuardVerdict> unsent = GuardMetrics.evaluateUnsent(each, sent);
            if (unsent.isPresent()) {
                verdicts.add(unsent.get());
            } else if (each instanceof GuardSpec.Http http) {
                verdicts.add(new HttpGuardEvaluator(
                                query, List.copyOf(query.instanceIds()), List.of(), change, Disturbances.NONE)
                        .evaluate(http, HttpMetrics.find(sent).orElseThrow()));
            } else if (each instanceof GuardSpec.Level level) {
                verdicts.add(BeforeAfter.evaluate(
                        level.guard(), points(level.expression(), true), points(level.expression(), false)));
            } else if (each instanceof GuardSpec.Events events) {
                verdicts.add(events(events, ALPHA / Math.max(1, critical)));
            } else if (each instanceof GuardSpec.External external) {
                verdicts.add(new ExternalGuardEvaluator(query, List.copyOf(query.instanceIds()), List.of(), change)
                        .evaluate(external));
            } else {
                verdicts.add(newErrors(each.guard()));
            }
        }
        return verdicts;
    }

    private double[] points(Expression expression, boolean before) {
        long observed = observedMillis();
        int count = before ? POINTS_BEFORE : (int) Math.min(POINTS_AFTER_MAX, observed / pointMillis());
        double[] points = new double[count];
        for (int k = 0; k < count; k++) {
            long end = before
                    ? startMillis() - (count - 1L - k) * pointMillis()
                    : startMillis() + (k + 1L) * pointMillis();
            Evaluation evaluation = expression.evaluate(query.at(queryMillis(end)), facts);
            points[k] = evaluation.isMissing() ? Double.NaN : evaluation.value();
        }
        return points;
    }

    /** Compares the events since the change with those before it. */
    private GuardVerdict events(GuardSpec.Events spec, double alpha) {
        Guard guard = spec.guard();
        long observed = Math.min(observedMillis(), POINTS_AFTER_MAX * pointMillis());
        if (observed < query.steps().millis())
            return GuardVerdict.of(guard, Verdict.INCONCLUSIVE, Double.NaN, 0, "too early");
        Count after = count(spec, query.at(queryMillis(startMillis() + observed)), observed);
        Count before = countBefore(spec);
        // An absolute limit needs no history.
        if (after.exposure() > 0 && guard.breaks(after.events() / after.exposure()))
            return GuardVerdict.of(guard, Verdict.FAST_FAIL, Double.NaN, 1, "past the absolute limit");
        if (after.exposure() <= 0 || before.exposure() <= 0)
            return GuardVerdict.of(guard, Verdict.INCONCLUSIVE, Double.NaN, 0, "there is not enough data");
        SequentialCounts test =
                SequentialCounts.test(after, before, guard.margin(), dispersion(spec.events()), 0, alpha);
        int events = (int) Math.min(Integer.MAX_VALUE, after.events());
        return test.regression()
                ? GuardVerdict.of(
                        guard,
                        Verdict.REGRESSION,
                        test.rateRatio() - 1,
                        events,
                        "more often than before (there is no control group)")
                : GuardVerdict.of(
                        guard,
                        Verdict.OK,
                        test.rateRatio() - 1,
                        events,
                        "as often as before (there is no control group)");
    }

    /** A share of events can be compared with a history of any length. A rate needs the whole window. */
    private Count countBefore(GuardSpec.Events spec) {
        SignalQuery then = query.at(queryMillis(startMillis()));
        long window = POINTS_BEFORE * pointMillis();
        Selector total = spec.exposure();
        return total == null
                ? count(spec, then, window)
                : new Count(then.countObserved(spec.events(), window), then.countObserved(total, window));
    }

    private static Count count(GuardSpec.Events spec, SignalQuery at, long windowMillis) {
        Selector exposure = spec.exposure();
        Reading part = at.increase(spec.events(), windowMillis);
        Reading whole = exposure == null ? part : at.increase(exposure, windowMillis);
        if (whole.isMissing()) return new Count(0, 0);
        double events = at.countObserved(spec.events(), windowMillis);
        return new Count(events, exposure == null ? windowMillis / 1_000.0 : whole.value());
    }

    private double dispersion(Selector events) {
        List<Double> minutes = new ArrayList<>();
        for (int minute = 0; minute < POINTS_BEFORE; minute++) {
            Reading count = query.at(queryMillis(startMillis() - minute * pointMillis()))
                    .increase(events, pointMillis());
            if (!count.isMissing()) minutes.add(count.value());
        }
        return SequentialCounts.dispersion(
                minutes.stream().mapToDouble(Double::doubleValue).toArray());
    }

    private GuardVerdict newErrors(Guard guard) {
        long observed = observedMillis();
        if (observed < query.steps().millis())
            return GuardVerdict.of(guard, Verdict.INCONCLUSIVE, Double.NaN, 0, "too early");
        Selector lines = Selector.of("log_new_error_templates");
        Reading found = query.at(queryMillis(startMillis() + observed)).increase(lines, observed);
        // The series does not exist until the first such line.
        double count = found.isMissing() ? 0 : found.value();
        if (count < NEW_ERROR_LINES) return GuardVerdict.of(guard, Verdict.OK, count, 1, "no new kind of error");
        return GuardVerdict.of(
                guard,
                Verdict.FAST_FAIL,
                count,
                1,
                String.format(Locale.ROOT, "%.0f error lines of a new kind since the change", count));
    }

    private long pointMillis() {
        return query.steps().times(STEPS_PER_POINT);
    }

    /** Returns how much of the time since the change has been measured. */
    private long observedMillis() {
        long end = query.steps().windowEndMillis(query.nowMillis());
        return Math.max(0, end - startMillis());
    }

    /** Returns the start of the first full step after the change. */
    private long startMillis() {
        return query.steps().roundUp(changedAtMillis);
    }

    /** Returns the query time for windows that end at {@code endMillis}. Windows lag one step behind the query. */
    private long queryMillis(long endMillis) {
        return query.steps().evaluationMillis(endMillis);
    }
}
