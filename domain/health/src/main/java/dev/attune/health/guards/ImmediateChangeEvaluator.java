package dev.attune.health.guards;

import dev.attune.health.verdict.BeforeAfter;
import dev.attune.health.verdict.CountComparison;
import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.GuardEvidence;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.expression.Evaluation;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SentMetrics;
import dev.attune.signals.series.SignalQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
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
            Optional<GuardVerdict> unsent = GuardMetrics.evaluateUnsent(each, sent)
                    .or(() -> GuardMetrics.evaluateDropped(
                            guard, query, sent, List.copyOf(query.instanceIds()), change.beforeMillis(query.steps())));
            if (unsent.isPresent()) {
                verdicts.add(unsent.get());
            } else if (each instanceof GuardSpec.Http http) {
                var groups =
                        new StageGroups(query, List.copyOf(query.instanceIds()), List.of(), change, Disturbances.NONE);
                verdicts.add(DefaultGuards.evaluateAlone(groups, http, sent));
            } else if (each instanceof GuardSpec.Level level) {
                verdicts.add(BeforeAfter.evaluate(
                        level.guard(), points(level.expression(), true), points(level.expression(), false)));
            } else if (each instanceof GuardSpec.Events events) {
                verdicts.add(events(events, change, ALPHA / Math.max(1, critical)));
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
    private GuardVerdict events(GuardSpec.Events spec, StageReadings.Change change, double alpha) {
        Guard guard = spec.guard();
        long observed = Math.min(observedMillis(), POINTS_AFTER_MAX * pointMillis());
        if (observed < query.steps().millis())
            return GuardVerdict.of(guard, Verdict.INCONCLUSIVE, Double.NaN, 0, "too early");
        Selector reported = Objects.requireNonNullElse(spec.exposure(), spec.events());
        boolean covered = !query.increase(reported, observed).isMissing();
        GuardEvidence.Counts counts =
                new EventReadings(query, spec, change).read(List.copyOf(query.instanceIds()), List.of(), covered, 0);
        // An absolute limit needs no history.
        if (covered && guard.breaks(counts.canary().after().sum().rate()))
            return GuardVerdict.of(guard, Verdict.FAST_FAIL, Double.NaN, 1, "past the absolute limit");
        if (!covered || counts.canary().before().countKnown() == 0)
            return GuardVerdict.of(guard, Verdict.INCONCLUSIVE, Double.NaN, 0, "there is not enough data");
        return new CountComparison(counts).evaluate(alpha);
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
