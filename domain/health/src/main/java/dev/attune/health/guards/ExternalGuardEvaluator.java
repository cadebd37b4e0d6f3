package dev.attune.health.guards;

import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.model.AttuneException;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.PromQlTemplate;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.SignalQuery;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Evaluates the guards that hold PromQL or name an alert. A guard without results is inconclusive. A view of the store.
 * Not thread-safe.
 *
 * @param canary the instances that have the change
 * @param baseline the instances that keep the old value; may be empty
 */
public record ExternalGuardEvaluator(
        SignalQuery signals, List<String> canary, List<String> baseline, StageReadings.Change change) {
    private static final int RESULTS_TO_PASS = 3;
    private static final int RESULTS_TO_FAIL_MARGIN = 6;
    private static final int POLLED_STEPS = 30;
    private static final double LIMIT_TOLERANCE = 0.02;

    /** Independent of the metric step, because a healthy process can pause for seconds. */
    private static final long STALL_MILLIS = 60_000;

    private static final MathContext DIGITS = new MathContext(4);

    /** Returns the verdict of one guard, and has its query polled for a while. */
    public GuardVerdict evaluate(GuardSpec.External spec) {
        signals.checkLimit();
        long until = signals.nowMillis() + signals.steps().times(POLLED_STEPS);
        if (spec instanceof GuardSpec.Alert alert) return evaluateAlert(alert, until);
        try {
            return evaluatePromQl((GuardSpec.PromQl) spec, until);
        } catch (AttuneException tooLong) {
            return inconclusive(spec, String.valueOf(tooLong.getMessage()));
        }
    }

    private GuardVerdict evaluatePromQl(GuardSpec.PromQl spec, long until) {
        if (spec.query().uses("baseline") && baseline.isEmpty())
            return inconclusive(spec, "no instance keeps the old release, so $baseline is empty; use $group");
        ExternalQuery query = fill(spec, canary, 0);
        List<Reading> all = poll(query, until);
        long cleanMillis = change.seenBy(spec, signals.steps()).settledMillis();
        List<Reading> results = signals.external().readSince(query, cleanMillis);
        List<Reading> reference = spec.query().uses("group") ? poll(referenceOf(spec), until) : null;
        Guard guard = spec.guard();
        List<Reading> failed = findFailures(guard, all, results.size());
        if (failed.size() > spec.failureLimit())
            return verdict(
                    spec,
                    Verdict.FAST_FAIL,
                    Double.NaN,
                    all.size(),
                    "the query returned " + format(failed.get(0).value()) + ", which is past the limit of "
                            + format(guard.limit()));
        if (hasStalled(spec, query, until))
            return verdict(
                    spec,
                    Verdict.FAST_FAIL,
                    Double.NaN,
                    all.size(),
                    "the canaries stopped responding: the query has had no result for them for a minute");
        if (signals.nowMillis() < cleanMillis)
            return inconclusive(spec, "the metrics still show the release that was stopped or undone");
        String gap = findGap(query, results);
        if (!gap.isEmpty()) return inconclusive(spec, gap);
        if (guard.breaks(results.get(0).value()))
            return inconclusive(spec, "the latest result is past the limit, which failureLimit still allows");
        if (reference != null) return compare(spec, results, reference);
        return verdict(
                spec,
                Verdict.OK,
                Double.NaN,
                results.size(),
                "the query returned " + format(results.get(0).value()) + ", within the limit of "
                        + format(guard.limit()));
    }

    /**
     * Returns the results that are past the limit. Only the first {@code clean} are free of a release that was rolled back. Its
     * effect can only fade, so the others count if they are clearly worse than the oldest one.
     */
    private static List<Reading> findFailures(Guard guard, List<Reading> newestFirst, int clean) {
        double oldest = newestFirst.stream()
                .filter(each -> !each.isMissing())
                .mapToDouble(Reading::value)
                .reduce(Double.NaN, (newer, older) -> older);
        int sign = guard.worse().sign();
        double tolerance = Math.max(0, sign * (oldest - guard.limit())) / 2 + LIMIT_TOLERANCE * Math.abs(guard.limit());
        return IntStream.range(0, newestFirst.size())
                .filter(i -> i < clean || sign * (newestFirst.get(i).value() - oldest) > tolerance)
                .mapToObj(newestFirst::get)
                .filter(each -> guard.breaks(each.value()))
                .toList();
    }

    /**
     * Requests that hang are in no metric, so a quantile or a ratio has no result. That is not the fault of the query, of Prometheus
     * or of a low load if the query has a result for the time before the change, and one for the baseline in every poll.
     */
    private boolean hasStalled(GuardSpec.PromQl spec, ExternalQuery query, long untilMillis) {
        long now = signals.nowMillis();
        boolean perGroup = spec.query().uses("canary") || spec.query().uses("group");
        List<Reading> own = signals.external().readSince(query, Math.max(change.settledMillis(), now - STALL_MILLIS));
        if (!perGroup || baseline.isEmpty() || own.isEmpty() || !own.get(0).isMissing()) return false;
        ExternalQuery before = fill(spec, canary, change.begunMillis());
        ExternalQuery control = new ExternalGuardEvaluator(signals, baseline, baseline, change).fill(spec, baseline, 0);
        signals.external().register(before, untilMillis);
        int polls = poll(control, untilMillis).size();
        List<Reading> others = signals.external().readSince(control, now - STALL_MILLIS);
        return polls > others.size()
                && others.size() >= RESULTS_TO_PASS
                && own.stream().allMatch(Reading::isMissing)
                && others.stream().noneMatch(Reading::isMissing)
                && !signals.external().read(before, now).isMissing();
    }

    /** Returns the latest results of the queries that {@link #evaluate} polls. */
    GuardSampler.GroupValues sample(GuardSpec.PromQl spec) {
        long now = signals.nowMillis();
        boolean compares = spec.query().uses("group") && !baseline.isEmpty();
        try {
            return new GuardSampler.GroupValues(
                    now,
                    signals.external().read(fill(spec, canary, 0), now).value(),
                    compares ? signals.external().read(referenceOf(spec), now).value() : Double.NaN);
        } catch (AttuneException tooLong) {
            return new GuardSampler.GroupValues(now, Double.NaN, Double.NaN);
        }
    }

    private GuardVerdict evaluateAlert(GuardSpec.Alert spec, long untilMillis) {
        ExternalQuery query = ExternalQuery.alert(spec.name());
        List<Reading> results = poll(query, untilMillis);
        if (results.stream().anyMatch(each -> each.value() > 0))
            return verdict(spec, Verdict.FAST_FAIL, Double.NaN, results.size(), "the alert " + spec.name() + " fired");
        String gap = findGap(query, results);
        if (!gap.isEmpty()) return inconclusive(spec, gap);
        return verdict(spec, Verdict.OK, Double.NaN, results.size(), "the alert " + spec.name() + " has not fired");
    }

    private GuardVerdict compare(GuardSpec.PromQl spec, List<Reading> results, List<Reading> reference) {
        String other = baseline.isEmpty() ? "before the change" : "for the baseline";
        String gap = findGap(referenceOf(spec), reference);
        if (!gap.isEmpty()) return inconclusive(spec, other + ", " + gap);
        Guard guard = spec.guard();
        int pairs = Math.min(RESULTS_TO_FAIL_MARGIN, Math.min(results.size(), reference.size()));
        int worse = 0;
        boolean isLatestWorse = false;
        for (int i = 0; i < pairs; i++) {
            double base = reference.get(i).value();
            double allowed = guard.scale() == Guard.Scale.RATIO ? guard.margin() * Math.abs(base) : guard.margin();
            if (!(guard.worse().sign() * (results.get(i).value() - base) > allowed)) continue;
            worse++;
            isLatestWorse |= i == 0;
        }
        double value = results.get(0).value();
        double base = reference.get(0).value();
        double difference = guard.scale() == Guard.Scale.RATIO ? value / base - 1 : value - base;
        String values = "the query returned " + format(value) + " for the canaries and " + format(base) + " " + other;
        if (worse == RESULTS_TO_FAIL_MARGIN)
            return verdict(
                    spec, Verdict.REGRESSION, difference, results.size(), values + ", worse by more than the margin");
        return isLatestWorse || worse * 2 >= pairs
                ? verdict(
                        spec,
                        Verdict.INCONCLUSIVE,
                        difference,
                        results.size(),
                        values + ", possibly worse than the margin allows")
                : verdict(
                        spec, Verdict.OK, difference, results.size(), values + "; most results are within the margin");
    }

    /** Returns why the results are not enough to pass, or an empty string. */
    private String findGap(ExternalQuery query, List<Reading> results) {
        Reading current = signals.external().read(query, signals.nowMillis());
        if (current.isMissing()) return current.missing();
        long known = results.stream().filter(each -> !each.isMissing()).count();
        boolean recent = results.stream().limit(RESULTS_TO_PASS).noneMatch(Reading::isMissing);
        if (known >= RESULTS_TO_PASS && recent && known * 2 >= results.size()) return "";
        return "only " + known + " of " + results.size() + " polls since the change had a result";
    }

    private ExternalQuery referenceOf(GuardSpec.PromQl spec) {
        return baseline.isEmpty() ? fill(spec, canary, change.begunMillis()) : fill(spec, baseline, 0);
    }

    private ExternalQuery fill(GuardSpec.PromQl spec, List<String> group, long atMillis) {
        Map<String, String> groups = Map.of(
                "canary", PromQlTemplate.matchAny(canary),
                "baseline", PromQlTemplate.matchAny(baseline),
                "group", PromQlTemplate.matchAny(group));
        return new ExternalQuery(
                ExternalQuery.Source.PROMETHEUS,
                PromQlTemplate.fill(spec.query().text(), groups),
                atMillis,
                PromQlTemplate.fill(spec.query().toPresenceQuery(), groups));
    }

    private List<Reading> poll(ExternalQuery query, long untilMillis) {
        signals.external().register(query, untilMillis);
        return signals.external().readSince(query, change.settledMillis());
    }

    private static GuardVerdict inconclusive(GuardSpec spec, String reason) {
        return verdict(spec, Verdict.INCONCLUSIVE, Double.NaN, 0, reason);
    }

    private static GuardVerdict verdict(GuardSpec spec, Verdict verdict, double difference, int points, String reason) {
        double change = Double.isFinite(difference) ? difference : Double.NaN;
        return GuardVerdict.of(spec.guard(), verdict, change, points, reason);
    }

    private static String format(double value) {
        return new BigDecimal(value).round(DIGITS).stripTrailingZeros().toPlainString();
    }
}
