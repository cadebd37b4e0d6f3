package dev.attune.tuning.policy;

import dev.attune.signals.expression.Evaluation;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Evaluates a threshold's conditions at the metric steps between two ticks, which a short window would miss. Not thread-safe. */
record ThresholdReadings(Method.ByThreshold method, SignalQuery query, Facts facts) {
    /** A longer tick is sampled at equal distances. */
    private static final int SAMPLES_MAX = 60;

    /**
     * Replaces the current result of each condition with the newest one that shows trouble.
     *
     * @param hasFired whether the policy waits for a recovery, which any breach interrupts
     */
    void addTo(Map<String, Evaluation> signals, long elapsedMillis, boolean hasFired) {
        Expression clear = method.clear();
        Expression size = method.size();
        boolean countsAnyBreach = hasFired ? clear == null : method.controller().forMillis() == 0;
        for (SignalQuery then : listSkipped(elapsedMillis)) {
            if (countsAnyBreach && !holds(signals, "when")) {
                Evaluation when = method.when().evaluate(then, facts);
                if (when.holds()) signals.put("when", when);
                if (when.holds() && size != null) signals.put("size", size.evaluate(then, facts));
            }
            if (hasFired && clear != null && holds(signals, "clear")) {
                Evaluation earlier = clear.evaluate(then, facts);
                if (!earlier.isMissing() && !earlier.holds()) signals.put("clear", earlier);
            }
        }
    }

    private static boolean holds(Map<String, Evaluation> signals, String name) {
        Evaluation found = signals.get(name);
        return found != null && found.holds();
    }

    /** Returns the steps after the previous tick and before this one, newest first. */
    private List<SignalQuery> listSkipped(long elapsedMillis) {
        Steps steps = query.steps();
        long count = steps.at(query.nowMillis()) - steps.at(query.nowMillis() - elapsedMillis);
        long stride = 1 + (count - 1) / SAMPLES_MAX;
        List<SignalQuery> skipped = new ArrayList<>();
        for (long ago = stride; ago < count; ago += stride)
            skipped.add(query.at(query.nowMillis() - ago * steps.millis()));
        return skipped;
    }
}
