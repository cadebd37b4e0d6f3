package dev.attune.health.routes;

import dev.attune.health.routes.RouteFinding.Figures;
import dev.attune.health.work.Period;
import dev.attune.health.work.Symptom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Finds the routes on which a group is worse than its reference, in windows that end at the present. Short windows show harm that began
 * late, and long ones show rare routes. Proof must hold in each third of its window, which neither a burst does nor the edge of an outage
 * that two groups report at different moments.
 */
final class RouteComparison {
    static final int MINUTE_STEPS = 6;

    /** Proof first, then the symptom that explains most, then the strongest evidence. */
    static final Comparator<RouteFinding> CLEAREST_FIRST = Comparator.comparing((RouteFinding each) -> !each.proven())
            .thenComparing(RouteFinding::symptom)
            .thenComparingDouble(each -> -each.figures().score());

    private static final int PARTS = 3;

    /** Bursts of 5xx responses are common, and the guard of all errors reacts sooner. */
    private static final int FAILING_STEPS_MIN = 12;

    private final List<Window> windows = new ArrayList<>();

    /** @param thirds the newest first */
    private record Window(int steps, PeriodComparison whole, List<PeriodComparison> thirds, List<String> routes) {}

    /**
     * @param steps how many steps are known
     * @param period returns the comparison from one step to before another
     */
    RouteComparison(
            int steps, int stepsMax, int stepsPerReport, BiFunction<Integer, Integer, PeriodComparison> period) {
        IntStream.of(MINUTE_STEPS, PARTS * MINUTE_STEPS, stepsMax)
                .map(length -> Math.min(steps, Math.max(length, PARTS * stepsPerReport)) / stepsPerReport)
                .filter(reports -> reports > 0)
                .distinct()
                .forEach(reports -> {
                    PeriodComparison whole = period.apply(steps - reports * stepsPerReport, steps);
                    List<PeriodComparison> thirds = IntStream.range(0, PARTS)
                            .mapToObj(i -> period.apply(
                                    steps - (reports * (i + 1) + 2) / PARTS * stepsPerReport,
                                    steps - (reports * i + 2) / PARTS * stepsPerReport))
                            .toList();
                    List<String> routes = new ArrayList<>(whole.listRoutes());
                    routes.remove(Period.UNMATCHED);
                    routes.add(Period.ALL);
                    windows.add(new Window(reports * stepsPerReport, whole, thirds, routes));
                });
    }

    List<RouteFinding> find(Symptom symptom, RouteMargins margins) {
        List<RouteFinding> found = new ArrayList<>();
        for (Window window : windows) {
            for (String route : window.routes) {
                Figures figures = window.whole.compare(symptom, route, margins);
                if (figures.score() < PeriodComparison.SUSPICIOUS) continue;
                List<Boolean> holds = window.thirds.stream()
                        .map(each -> each.compare(symptom, route, margins).score() > 0)
                        .toList();
                long lasting = holds.stream().filter(each -> each).count();
                boolean certain = figures.score() >= PeriodComparison.PROVEN;
                boolean isLatest = window.steps == windows.get(0).steps;
                // A rare route may have had no request, or by chance no error, in the last third.
                boolean current = holds.get(0)
                        || window.thirds.get(0).lacksSuccess(route)
                        || (symptom == Symptom.FAILS && !certain && window.whole.failsAlone(route));
                if (current || (isLatest && certain))
                    found.add(new RouteFinding(
                            symptom,
                            route,
                            figures,
                            certain && lasting == PARTS && window.steps >= countStepsToProve(symptom),
                            window.steps));
            }
        }
        return found;
    }

    /** Returns whether a symptom is measured in any window, however uncertainly. */
    boolean shows(RouteFinding finding, RouteMargins margins) {
        return windows.stream()
                .anyMatch(each -> each.whole
                                .compare(finding.symptom(), finding.route(), margins)
                                .score()
                        > 0);
    }

    private static int countStepsToProve(Symptom symptom) {
        return switch (symptom) {
            case FAILS -> FAILING_STEPS_MIN;
            case REJECTS, ABANDONED, REDIRECTS -> PARTS;
            case SILENT, SLOWS, DIES, UNREADY, NEW_ERROR, MULTIPLIES -> MINUTE_STEPS;
        };
    }
}
