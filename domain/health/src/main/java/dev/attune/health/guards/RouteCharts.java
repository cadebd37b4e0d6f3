package dev.attune.health.guards;

import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.guards.GuardSampler.GroupValues;
import dev.attune.health.work.Period;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Draws the route that decided a verdict: its mean duration, or else its successes per second and instance. */
final class RouteCharts {
    private static final int STEPS_BEFORE = 12;
    private static final int POINTS_MAX = 30;

    private RouteCharts() {}

    static StageReview.Chart draw(
            Harm harm,
            StageGroups groups,
            List<Period> canariesBefore,
            List<Period> baselineBefore,
            Observed during,
            int stepsPerReport) {
        boolean isDuration = harm.symptom() == Symptom.SLOWS;
        long stepMillis = groups.query().steps().millis();
        ToDoubleFunction<List<Period>> measure = steps -> {
            Period sum = Period.sum(steps);
            Work work = sum.get(harm.subject());
            return isDuration ? work.meanSeconds() : work.done() / sum.exposure() * 1_000 / stepMillis;
        };
        long[] before = groups.endsOfHistory();
        List<GroupValues> points = listPoints(before, canariesBefore, baselineBefore, stepsPerReport, measure);
        points.removeIf(each -> each.atMillis() <= before[before.length - 1] - STEPS_BEFORE * stepMillis);
        // The history can end minutes before the stage, so a line between them would show an earlier decline.
        if (!points.isEmpty()) points.add(new GroupValues(before[before.length - 1] + 1, Double.NaN, Double.NaN));
        points.addAll(listPoints(groups.endsAfter(), during.steps(), during.others(), stepsPerReport, measure));
        return new StageReview.Chart(harm.subject(), isDuration, points);
    }

    private static List<GroupValues> listPoints(
            long[] ends,
            List<Period> own,
            List<Period> others,
            int stepsPerReport,
            ToDoubleFunction<List<Period>> measure) {
        int width = stepsPerReport * (1 + (ends.length - 1) / stepsPerReport / POINTS_MAX);
        List<GroupValues> points = new ArrayList<>();
        for (int to = ends.length % width + width; to <= ends.length; to += width)
            points.add(new GroupValues(
                    ends[to - 1],
                    measure.applyAsDouble(own.subList(to - width, to)),
                    measure.applyAsDouble(others.subList(to - width, to))));
        return points;
    }
}
