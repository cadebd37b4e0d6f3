package dev.attune.cli.command.tuning;

import dev.attune.api.tuning.DecisionExplanation;

/** Describes what a goal policy has learned. */
final class ModelText {
    private ModelText() {}

    /** Returns lines in the layout of {@code attune tune explain}: the curve, then each observation. */
    static String describe(DecisionExplanation.Model model) {
        StringBuilder text = new StringBuilder("  model     1 % more of the key ")
                .append(
                        model.observations().size() < 2
                                ? "is assumed to change the metric by "
                                : "went with a change of the metric by ")
                .append(MetricChart.format(model.elasticity()))
                .append(" %\n");
        for (DecisionExplanation.Point each : model.observations()) {
            text.append("            at ")
                    .append(MetricChart.format(each.value()))
                    .append(": measured ")
                    .append(MetricChart.format(each.metric()));
            if (each.throughput() != null)
                text.append(", throughput per instance ")
                        .append(MetricChart.format(each.throughput()))
                        .append("/s");
            text.append('\n');
        }
        return text.toString();
    }
}
