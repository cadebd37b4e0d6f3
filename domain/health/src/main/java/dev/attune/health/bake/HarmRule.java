package dev.attune.health.bake;

import dev.attune.health.routes.Responses;
import dev.attune.health.routes.Traffic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Decides whether an application is worse than before its writes. There is no control group, so the thresholds are far wider than those of a
 * canary: a daily peak, a burst, a scanner and a deployment stay within them.
 */
final class HarmRule {
    /** Harm must last for two minutes, or for one if it is sure. */
    static final int LASTING_STEPS = 12;

    static final int REQUESTS_MIN = 20;

    /** A rise of the share of 5xx responses by this much is an incident. */
    static final double INCIDENT_RISE = 0.1;

    private static final int SURE_STEPS = 6;
    private static final int ROUTE_REQUESTS_MIN = 10;
    private static final int LATEST_REQUESTS_MIN = 5;
    private static final int TIMED_REQUESTS_MIN = 3;
    private static final int PLAIN_EVENTS_MIN = 3;
    private static final int SILENCED_REQUESTS_MIN = 50;
    private static final int ERROR_LINES_MIN = 10;
    private static final double SLOWER_FACTOR = 3;
    private static final double SLOWER_SECONDS = 0.02;

    private static final List<Threshold> OF_ALL = List.of(
            new Threshold(Harm.Kind.FAILS, 0.5, true, true),
            new Threshold(Harm.Kind.REJECTS, 0.8, true, true),
            new Threshold(Harm.Kind.REDIRECTS, 0.8, true, true),
            new Threshold(Harm.Kind.FAILS, INCIDENT_RISE, false, false),
            new Threshold(Harm.Kind.REJECTS, 0.5, true, false),
            new Threshold(Harm.Kind.REDIRECTS, 0.5, true, false));
    private static final List<Threshold> OF_PART = List.of(
            new Threshold(Harm.Kind.FAILS, 0.8, false, false),
            new Threshold(Harm.Kind.REJECTS, 0.8, true, false),
            new Threshold(Harm.Kind.REDIRECTS, 0.8, true, false));

    private final Reference reference;
    private final List<Period> steps;

    /**
     * @param rise of the share of such responses
     * @param halves whether the successes per second must halve too. A scanner adds errors, but takes no successes away
     */
    private record Threshold(Harm.Kind kind, double rise, boolean halves, boolean sure) {}

    /** Harm, and how many steps ago it had begun at the latest. */
    record Found(Harm harm, int stepsSinceOnset) {}

    /** @param steps the steps since the first write, oldest first */
    HarmRule(Reference reference, List<Period> steps) {
        this.reference = reference;
        this.steps = steps;
    }

    /** Returns the clearest harm to the application. */
    Optional<Found> find(ErrorHistory errors) {
        return findShare(OF_ALL, "", Period::total, REQUESTS_MIN)
                .or(this::findSilence)
                .or(this::findOnRoute)
                .or(this::findSlowness)
                .or(() -> findNewError(errors));
    }

    /** Returns the harm that remains on single instances, with the figures of the first. */
    Optional<Found> findOnInstances() {
        List<String> names = new ArrayList<>();
        Found first = null;
        for (String name : reference.usual().instances().names()) {
            Function<Period, Responses> own = each -> each.instances().get(name);
            Found found = findShare(OF_PART, "", own, ROUTE_REQUESTS_MIN)
                    .or(() -> findIdle(name))
                    .orElse(null);
            if (found == null) continue;
            names.add(name);
            if (first == null) first = found;
        }
        return first == null
                ? Optional.empty()
                : Optional.of(new Found(first.harm.limitTo(names), first.stepsSinceOnset));
    }

    private Optional<Window> findWindow(int stepsMin, double eventsMin, ToDoubleFunction<Period> events) {
        return Window.find(steps, reference.stepsPerReport(), stepsMin, eventsMin, events);
    }

    private Optional<Found> findOnRoute() {
        return reference.usual().routes().names().stream()
                .filter(route -> !route.equals(Traffic.UNMATCHED))
                .flatMap(route ->
                        findShare(OF_PART, route, each -> each.routes().get(route), ROUTE_REQUESTS_MIN).stream())
                .max(Comparator.comparingLong(each -> each.harm.count()));
    }

    private Optional<Found> findShare(
            List<Threshold> thresholds, String name, Function<Period, Responses> subject, int requestsMin) {
        if (!reference.covers(subject)) return Optional.empty();
        // A burst of 70 seconds reaches into each third of a later window, but it has ended by then.
        Responses newest = Responses.NONE;
        for (int i = steps.size() - 1; i >= 0 && newest.all() == 0; i--) newest = subject.apply(steps.get(i));
        for (Threshold each : thresholds) {
            if (each.kind.count(newest) == 0) continue;
            Optional<Found> found = findWindow(
                            each.sure ? SURE_STEPS : LASTING_STEPS, requestsMin, step -> subject.apply(step)
                                    .all())
                    .flatMap(window -> compareShares(each, name, subject, window));
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    private Optional<Found> compareShares(
            Threshold threshold, String name, Function<Period, Responses> subject, Window window) {
        Harm.Kind kind = threshold.kind;
        Responses usual = subject.apply(reference.usual());
        Responses latest = subject.apply(reference.latest());
        if (latest.all() < LATEST_REQUESTS_MIN) latest = reference.latest().total();
        double before = measureShare(kind, usual);
        // The write may be an attempt to end an incident.
        double worst = latest.all() < LATEST_REQUESTS_MIN ? before : Math.max(before, measureShare(kind, latest));
        if (threshold.sure && (worst > before + INCIDENT_RISE || !reference.knowsLatest())) return Optional.empty();
        if (!window.holds(part -> measureShare(kind, Period.total(part, subject)) >= worst + threshold.rise))
            return Optional.empty();

        Responses now = Period.total(window.steps(), subject);
        boolean halved = 2 * now.succeeded() / window.steps().size()
                < usual.succeeded() / reference.usual().steps();
        if (threshold.halves && !halved) return Optional.empty();
        Harm harm =
                new Harm(kind, name, List.of(), before, measureShare(kind, now), Math.round(now.all()), threshold.sure);
        Predicate<Period> isPlain = step -> kind.count(subject.apply(step)) >= PLAIN_EVENTS_MIN
                && measureShare(kind, subject.apply(step)) >= worst + threshold.rise;
        return Optional.of(new Found(harm, window.countStepsSinceOnset(isPlain)));
    }

    static double measureShare(Harm.Kind kind, Responses responses) {
        return kind.count(responses) / responses.all();
    }

    /** Requests that hang are in no metric, so the only evidence is their absence while the instances go on reporting. */
    private Optional<Found> findSilence() {
        if (!reference.steady()
                || !reference.covers(Period::total)
                || reference.latest().total().all() == 0) return Optional.empty();
        double perStep = reference.usual().total().all() / reference.usual().steps();
        return findWindow(LASTING_STEPS, SILENCED_REQUESTS_MIN, any -> perStep)
                .filter(window ->
                        window.holds(part -> Period.total(part, Period::total).all() == 0
                                && part.stream().anyMatch(Period::isHeard)))
                .map(window -> toSilence(window, perStep * window.steps().size()));
    }

    /** Finds that an instance which still reports completes none of its usual share of the requests. */
    private Optional<Found> findIdle(String instance) {
        double share = reference.usual().instances().get(instance).all()
                / reference.usual().total().all();
        if (!(share > 0)) return Optional.empty();
        ToDoubleFunction<Period> expected = each -> share * each.total().all();
        return findWindow(LASTING_STEPS, SILENCED_REQUESTS_MIN, expected)
                .filter(window -> window.holds(part -> Period.total(
                                                part, each -> each.instances().get(instance))
                                        .all()
                                == 0
                        && part.stream().anyMatch(each -> each.instances().contains(instance))))
                .map(window -> toSilence(
                        window, window.steps().stream().mapToDouble(expected).sum()));
    }

    private static Found toSilence(Window window, double expected) {
        return new Found(
                new Harm(Harm.Kind.SILENT, "", List.of(), expected, 0, 0, false),
                window.countStepsSinceOnset(any -> false));
    }

    private Optional<Found> findSlowness() {
        if (!reference.covers(Period::total)
                || measureDurations(List.of(reference.latest())).isSlow()) return Optional.empty();
        return findWindow(LASTING_STEPS, REQUESTS_MIN, each -> measureDurations(List.of(each)).count)
                .filter(window -> window.holds(part -> measureDurations(part).isSlow()))
                .map(window -> {
                    Durations all = measureDurations(window.steps());
                    Harm harm = new Harm(
                            Harm.Kind.SLOWS,
                            "",
                            List.of(),
                            all.expected / all.count,
                            all.actual / all.count,
                            Math.round(all.count),
                            false);
                    return new Found(harm, window.countStepsSinceOnset(step -> {
                        Durations own = measureDurations(List.of(step));
                        return own.count >= PLAIN_EVENTS_MIN && own.isSlow();
                    }));
                });
    }

    /** The seconds that some requests took, and that the same requests usually take. */
    private record Durations(double count, double actual, double expected) {
        boolean isSlow() {
            return count > 0 && actual >= Math.max(SLOWER_FACTOR * expected, expected + SLOWER_SECONDS * count);
        }
    }

    /** Compares each route with itself, so that another mix of requests is no slowdown. */
    private Durations measureDurations(List<Period> periods) {
        double count = 0;
        double actual = 0;
        double expected = 0;
        for (Period period : periods) {
            for (String route : period.routes().names()) {
                Responses usual = reference.usual().routes().get(route);
                if (usual.timed() < TIMED_REQUESTS_MIN) continue;
                Responses now = period.routes().get(route);
                count += now.timed();
                actual += now.seconds();
                expected += now.timed() * usual.meanSeconds();
            }
        }
        return new Durations(count, actual, expected);
    }

    private Optional<Found> findNewError(ErrorHistory errors) {
        if (!reference.longHistory()) return Optional.empty();
        return steps.stream()
                .flatMap(each -> each.newErrors().keySet().stream())
                .distinct()
                .filter(template -> errors.isNewSince(template, reference.step()))
                .flatMap(template -> countLines(template).stream())
                .max(Comparator.comparingLong(each -> each.harm.count()));
    }

    private Optional<Found> countLines(String template) {
        ToDoubleFunction<Period> lines = each -> each.newErrors().getOrDefault(template, 0);
        return findWindow(LASTING_STEPS, ERROR_LINES_MIN, lines).map(window -> {
            double count = window.steps().stream().mapToDouble(lines).sum();
            return new Found(
                    new Harm(Harm.Kind.NEW_ERROR, template, List.of(), 0, count, Math.round(count), false),
                    window.countStepsSinceOnset(step -> lines.applyAsDouble(step) > 0));
        });
    }
}
