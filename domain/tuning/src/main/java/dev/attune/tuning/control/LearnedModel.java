package dev.attune.tuning.control;

import dev.attune.model.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a goal policy had learned at one decision, for display.
 *
 * @param elasticity the percentage by which the metric changes when the key rises by 1%: fitted to the observations,
 *     or the first estimate if there is only one
 * @param curve the predicted metric around the observations, by ascending value
 * @param observations the latest measurement at each of the last few values, by ascending value
 */
public record LearnedModel(double elasticity, List<OperatingPoint> curve, List<OperatingPoint> observations) {
    private static final int CURVE_SEGMENTS = 20;
    private static final double MARGIN = 0.2;

    /** Returns the model of a decision from its evidence and the state after it; empty if it has none. */
    public static Optional<LearnedModel> of(Map<String, Double> evidence, Bytes stored) {
        Double elasticity = evidence.get(GoalStep.ELASTICITY);
        if (elasticity == null) return Optional.empty();
        List<OperatingPoint> observed = GoalState.decode(stored).observations;
        if (observed.isEmpty()) return Optional.empty();
        OperatingPoint latest = observed.get(observed.size() - 1);
        List<OperatingPoint> sorted = observed.stream()
                .sorted(Comparator.comparingDouble(OperatingPoint::value))
                .toList();
        double first = sorted.get(0).value();
        double last = sorted.get(sorted.size() - 1).value();
        double low = first - MARGIN * Math.abs(first);
        double width = last + MARGIN * Math.abs(last) - low;
        ResponseCurve response = ResponseCurve.of(
                        elasticity, evidence.getOrDefault("goal", 0.0), evidence.getOrDefault(GoalStep.KEY_STEP, 1.0))
                .fit(sorted);
        List<OperatingPoint> curve = IntStream.rangeClosed(0, CURVE_SEGMENTS)
                .mapToDouble(i -> low + width * i / CURVE_SEGMENTS)
                .mapToObj(value -> new OperatingPoint(
                        value, Double.NaN, response.predict(latest.value(), latest.metric(), value), Double.NaN))
                .filter(each -> Double.isFinite(each.metric()))
                .toList();
        return Optional.of(new LearnedModel(response.elasticity(), curve, sorted));
    }
}
