package dev.attune.health.bake;

import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.work.ErrorHistory;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Slowdown;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkProgress;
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
public final class HarmRule {
    public static final int REQUESTS_MIN = 20;

    /** Harm must last for two minutes, or for one if it is sure. */
    static final int LASTING_STEPS = 12;

    /** A rise of the share of 5xx responses by this much is an incident. */
    static final double INCIDENT_RISE = 0.1;

    /** With fewer expected requests, silence can be random. */
    static final int SILENCED_REQUESTS_MIN = 50;

    static final double UNREADY_SHARE = 0.5;

    private static final int SURE_STEPS = 6;
    private static final int LAST_MOMENTS_STEPS = 2;
    private static final int ROUTE_REQUESTS_MIN = 10;
    private static final int LATEST_REQUESTS_MIN = 5;
    private static final int PLAIN_EVENTS_MIN = 3;
    private static final int ERROR_LINES_MIN = 10;
    private static final double SLOWER_FACTOR = 3;
    private static final double SLOWER_SECONDS = 0.02;
    private static final double ROUTE_SLOWER_FACTOR = 5;
    private static final double ROUTE_SLOWER_SECONDS = 0.1;

    private static final List<Threshold> OF_ALL = List.of(
            new Threshold(Symptom.FAILS, 0.5, Also.SUCCESSES_HALVE, true),
            new Threshold(Symptom.REJECTS, 0.8, Also.SUCCESSES_HALVE, true),
            new Threshold(Symptom.ABANDONED, 0.8, Also.SUCCESSES_HALVE, true),
            new Threshold(Symptom.REDIRECTS, 0.8, Also.SUCCESSES_HALVE, true),
            new Threshold(Symptom.FAILS, INCIDENT_RISE, Also.NOTHING, false),
            new Threshold(Symptom.REJECTS, 0.5, Also.SUCCESSES_HALVE, false),
            new Threshold(Symptom.ABANDONED, 0.25, Also.COUNT_DOUBLES, false),
            new Threshold(Symptom.REDIRECTS, 0.5, Also.SUCCESSES_HALVE, false));
    private static final List<Threshold> OF_PART = List.of(
            new Threshold(Symptom.FAILS, 0.8, Also.NOTHING, false),
            new Threshold(Symptom.REJECTS, 0.8, Also.SUCCESSES_HALVE, false),
            new Threshold(Symptom.ABANDONED, 0.8, Also.SUCCESSES_HALVE, false),
            new Threshold(Symptom.REDIRECTS, 0.8, Also.SUCCESSES_HALVE, false));

    private final Reference reference;
    private final List<Period> steps;
    private final WriteExcuse excuse;
    private final boolean countsUnavailable;
    private final boolean isBrief;

    /** What must happen besides the rise of a share. */
    private enum Also {
        NOTHING,
        /** A scanner adds errors, but takes no successes away. */
        SUCCESSES_HALVE,
        /** Clients always abandon streams, whose share rises whenever other requests are rare. */
        COUNT_DOUBLES
    }

    /** @param rise of the share of such responses */
    private record Threshold(Symptom symptom, double rise, Also also, boolean sure) {}

    /** @param steps the steps since the first write, oldest first */
    public HarmRule(Reference reference, List<Period> steps) {
        this(reference, steps, WriteExcuse.NONE, false);
    }

    private HarmRule(Reference reference, List<Period> steps, WriteExcuse excuse, boolean isBrief) {
        this.reference = reference;
        this.steps = steps;
        this.excuse = excuse;
        this.isBrief = isBrief;
        this.countsUnavailable = excuse == WriteExcuse.SWITCH_OFF
                ? UnavailableResponses.areTimeouts(Period.sumNewest(steps, SURE_STEPS), reference)
                : !excuse.isIntended();
    }

    /** Returns the rule for harm that need not have lasted. It ignores the 4xx responses and redirects of single routes. */
    static HarmRule ofLastMoments(Reference reference, List<Period> steps) {
        return new HarmRule(reference, steps, WriteExcuse.NONE, true);
    }

    /** Returns the rule for the harm that an excuse does not cover. */
    HarmRule beyond(WriteExcuse other) {
        return new HarmRule(reference, steps, other, isBrief);
    }

    private boolean ignores(Symptom symptom, String operation) {
        return excuse.covers(symptom)
                || (isBrief
                        && !operation.equals(Period.ALL)
                        && (symptom == Symptom.REJECTS || symptom == Symptom.REDIRECTS));
    }

    private double count(Symptom symptom, Work work) {
        return symptom == Symptom.FAILS && !countsUnavailable ? work.failed() : symptom.count(work);
    }

    private double measureShare(Symptom symptom, Work work) {
        return count(symptom, work) / work.all();
    }

    /** Returns the clearest harm to the application. */
    public Optional<Found> find(ErrorHistory errors) {
        Optional<Found> ofRequests = findOnRequests();
        if (ofRequests.filter(each -> each.harm().sure()).isPresent()) return ofRequests;
        Optional<Found> ofOtherWork = isBrief
                ? OtherWorkRule.findIncident(reference, steps)
                : OtherWorkRule.findOnAll(reference, steps, this::isExcused);
        return ofOtherWork
                .filter(each -> each.harm().sure())
                .or(() -> ofRequests)
                .or(() -> ofOtherWork)
                .or(() -> findNewError(errors));
    }

    private boolean isExcused(Harm harm) {
        Work now = Period.sumNewest(steps, SURE_STEPS).select(harm.kind()).get(harm.subject());
        return excuse.covers(harm.symptom())
                || (harm.symptom() == Symptom.FAILS && 2 * count(Symptom.FAILS, now) < now.errors());
    }

    private Optional<Found> findOnRequests() {
        Optional<Found> unready = findUnready();
        return unready.filter(each -> each.harm().sure())
                .or(() -> findShare(OF_ALL, Period.ALL, REQUESTS_MIN))
                .or(() -> unready)
                .or(() -> findSilence(Period.ALL))
                .or(() -> findOnOperations(each -> findShare(OF_PART, each, ROUTE_REQUESTS_MIN)))
                .or(() -> findOnOperations(this::findSilence))
                .or(() -> findSlowness(Period.ALL))
                .or(() -> findOnOperations(this::findSlowness));
    }

    /** Returns whether a period shows any symptom, however briefly. */
    boolean showsSymptom(Period now) {
        Work usual = reference.usual().total();
        return now.measureUnready() >= UNREADY_SHARE
                || (reference.covers(Period.ALL)
                        && (isSlow(Period.ALL, now)
                                || OF_ALL.stream()
                                        .anyMatch(each -> each.symptom.measureShare(now.total())
                                                        >= each.symptom.measureShare(usual) + each.rise
                                                && meetsCondition(each, Period.ALL, now))));
    }

    /** Returns the harm that remains on single instances, with the figures of the first. */
    Optional<Found> findOnInstances() {
        List<String> names = new ArrayList<>();
        Found first = null;
        for (String name : reference.usual().instances().names()) {
            Function<Period, Period> own = each -> each.limitTo(List.of(name));
            HarmRule alone = new HarmRule(
                    reference.limitTo(own::apply), steps.stream().map(own).toList(), excuse, false);
            Found found = alone.findShare(OF_PART, Period.ALL, ROUTE_REQUESTS_MIN)
                    .or(() -> findSilentInstance(name, alone))
                    .orElse(null);
            if (found == null) continue;
            names.add(name);
            if (first == null) first = found;
        }
        return first == null
                ? Optional.empty()
                : Optional.of(new Found(first.harm().limitTo(names), first.stepsSinceOnset()));
    }

    private Optional<Window> findWindow(int stepsMin, double eventsMin, ToDoubleFunction<Period> events) {
        int perReport = reference.stepsPerReport();
        int length = isBrief ? Math.max(LAST_MOMENTS_STEPS, perReport) : Math.max(stepsMin, 2 * perReport);
        return Window.find(steps, perReport, length, eventsMin, events);
    }

    private Optional<Found> findOnOperations(Function<String, Optional<Found>> rule) {
        return reference.usual().operations().names().stream()
                .filter(each -> !each.equals(Period.UNMATCHED))
                .flatMap(each -> rule.apply(each).stream())
                .max(Comparator.comparingLong(each -> each.harm().count()));
    }

    private Optional<Found> findUnready() {
        if (steps.isEmpty()
                || ignores(Symptom.UNREADY, Period.ALL)
                || Period.sumNewest(steps, reference.stepsPerReport() + 1)
                        .listUnready()
                        .isEmpty()) return Optional.empty();
        double before = reference.latest().listUnready().size();
        boolean wasReady = before == 0 && reference.knowsLatest();
        return findUnready(SURE_STEPS, share -> wasReady && share > UNREADY_SHARE, true)
                .or(() -> findUnready(
                        LASTING_STEPS,
                        share -> share
                                >= UNREADY_SHARE
                                        + (before == 0 ? 0 : reference.latest().measureUnready()),
                        false));
    }

    private Optional<Found> findUnready(int stepsMin, Predicate<Double> isHarm, boolean sure) {
        return findWindow(stepsMin, 1, Period::countWithReadiness)
                .filter(window -> window.holds(part -> isHarm.test(part.measureUnready())))
                .map(window -> {
                    Period last = window.sumLastPart();
                    int all = last.countWithReadiness();
                    return new Found(
                            new Harm(
                                    Symptom.UNREADY,
                                    "",
                                    List.of(),
                                    all,
                                    last.listUnready().size(),
                                    all,
                                    sure),
                            window.countStepsSinceOnset(step -> isHarm.test(step.measureUnready())));
                });
    }

    private Optional<Found> findShare(List<Threshold> thresholds, String operation, int requestsMin) {
        if (!reference.covers(operation)) return Optional.empty();
        // A burst of 70 seconds reaches into each third of a later window, but it has ended by then.
        Work newest = Work.NONE;
        for (int i = steps.size() - 1; i >= 0 && newest.all() == 0; i--)
            newest = steps.get(i).get(operation);
        for (Threshold each : thresholds) {
            if (count(each.symptom, newest) == 0 || ignores(each.symptom, operation)) continue;
            Optional<Found> found = findWindow(
                            each.sure ? SURE_STEPS : LASTING_STEPS,
                            requestsMin,
                            step -> step.get(operation).all())
                    .flatMap(window -> compareShares(each, operation, window));
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    private Optional<Found> compareShares(Threshold threshold, String operation, Window window) {
        Symptom symptom = threshold.symptom;
        Work latest = reference.latest().get(operation);
        if (latest.all() < LATEST_REQUESTS_MIN) latest = reference.latest().total();
        double before = measureShare(symptom, reference.usual().get(operation));
        // The write may be an attempt to end an incident.
        double worst = latest.all() < LATEST_REQUESTS_MIN ? before : Math.max(before, measureShare(symptom, latest));
        if (threshold.sure && (worst > before + INCIDENT_RISE || !reference.knowsLatest())) return Optional.empty();
        Predicate<Work> isHarm = work -> measureShare(symptom, work) >= worst + threshold.rise;
        if (!window.holds(operation, isHarm)) return Optional.empty();

        Period now = window.sum();
        if (!meetsCondition(threshold, operation, now)) return Optional.empty();
        Work work = now.get(operation);
        return Optional.of(new Found(
                new Harm(
                        symptom,
                        operation,
                        List.of(),
                        before,
                        measureShare(symptom, work),
                        Math.round(work.all()),
                        threshold.sure),
                window.countStepsSinceOnset(step ->
                        count(symptom, step.get(operation)) >= PLAIN_EVENTS_MIN && isHarm.test(step.get(operation)))));
    }

    private boolean meetsCondition(Threshold threshold, String operation, Period now) {
        Period usual = reference.usual();
        double scale = (double) now.steps() / usual.steps();
        double expected = scale * usual.countSuccesses(operation, usual);
        return switch (threshold.also) {
            case NOTHING -> true;
            case COUNT_DOUBLES ->
                threshold.symptom.count(now.get(operation)) > 2 * scale * threshold.symptom.count(usual.get(operation));
            // Spring records an asynchronous request that times out as a 503, and also as a slow success.
            case SUCCESSES_HALVE ->
                2 * now.countSuccesses(operation, usual) < expected
                        || (threshold.symptom == Symptom.FAILS
                                && 2 * now.get(operation).unavailable() > expected
                                && isSlow(operation, now));
        };
    }

    /**
     * Finds that an operation completes no request while the instances go on reporting. That is harm if work is stuck in progress, if all
     * requests of a steady application have ended, or if as many get an error before a route is matched.
     */
    private Optional<Found> findSilence(String operation) {
        if (!reference.covers(operation)
                || steps.isEmpty()
                || steps.get(steps.size() - 1).get(operation).all() > 0) return Optional.empty();
        double perStep =
                reference.usual().get(operation).all() / reference.usual().steps();
        Function<Integer, Optional<Window>> silence = requestsMin -> findWindow(
                        LASTING_STEPS, requestsMin, any -> perStep)
                .filter(window -> window.holds(operation, work -> work.all() == 0) && window.holds(Period::isHeard));
        Optional<Found> stuck = silence.apply(ROUTE_REQUESTS_MIN)
                .filter(window -> !wasStuck(operation)
                        && window.holds(part -> reference.readProgress(part) == WorkProgress.STUCK))
                .map(window ->
                        toSilence(operation, window, perStep * window.steps().size()));
        if (stuck.isPresent() || reference.latest().get(operation).all() == 0) return stuck;
        return silence.apply(SILENCED_REQUESTS_MIN)
                .flatMap(window -> operation.equals(Period.ALL)
                        ? Optional.of(toSilence(
                                        operation,
                                        window,
                                        perStep * window.steps().size()))
                                .filter(any -> reference.steady() && !isMeantToBeIdle(window.sum()))
                        : findFiltered(operation, window, perStep));
    }

    /** Work that was already stuck says nothing about one route. It explains the end of all requests only if those had ended too. */
    private boolean wasStuck(String operation) {
        return reference.readProgress(reference.latest()) == WorkProgress.STUCK
                && (!operation.equals(Period.ALL) || reference.latest().total().all() == 0);
    }

    /** A load balancer sends nothing to instances that are unready on purpose. */
    private boolean isMeantToBeIdle(Period now) {
        return excuse.isIntended()
                && (now.measureUnready() >= UNREADY_SHARE || reference.readProgress(now) == WorkProgress.IDLE);
    }

    private Optional<Found> findFiltered(String operation, Window window, double perStep) {
        Period usual = reference.usual();
        for (Symptom symptom : List.of(Symptom.FAILS, Symptom.REJECTS, Symptom.REDIRECTS)) {
            if (ignores(symptom, operation)) continue;
            double before = count(symptom, usual.get(Period.UNMATCHED)) / usual.steps();
            ToDoubleFunction<Period> excess =
                    part -> count(symptom, part.get(Period.UNMATCHED)) - before * part.steps();
            // Far more of them are a scanner's.
            if (window.holds(part -> excess.applyAsDouble(part) > perStep * part.steps() / 2
                    && excess.applyAsDouble(part) < perStep * part.steps() * 2)) {
                long count = Math.round(excess.applyAsDouble(window.sum()));
                return Optional.of(new Found(
                        new Harm(
                                symptom,
                                operation,
                                List.of(),
                                symptom.measureShare(usual.get(operation)),
                                1,
                                count,
                                false),
                        window.countStepsSinceOnset(any -> false)));
            }
        }
        return Optional.empty();
    }

    /** Finds that an instance which still reports completes none of its usual share of the requests, and is not merely idle. */
    private Optional<Found> findSilentInstance(String instance, HarmRule alone) {
        double share = alone.reference.usual().total().all()
                / reference.usual().total().all();
        if (!(share > 0)) return Optional.empty();
        Predicate<Period> isSilent = own ->
                own.isHeard() && own.total().all() == 0 && alone.reference.readProgress(own) != WorkProgress.IDLE;
        return findWindow(
                        LASTING_STEPS,
                        SILENCED_REQUESTS_MIN,
                        each -> share * each.total().all())
                .filter(window -> window.holds(part -> isSilent.test(part.limitTo(List.of(instance)))))
                .map(window -> toSilence(
                        Period.ALL, window, share * window.sum().total().all()));
    }

    private static Found toSilence(String operation, Window window, double expected) {
        return new Found(
                new Harm(Symptom.SILENT, operation, List.of(), expected, 0, 0, false),
                window.countStepsSinceOnset(any -> false));
    }

    /** A long poll can hide the slowness of other operations in the total, so each is compared alone too. */
    private Optional<Found> findSlowness(String operation) {
        if (reference.isTooShort()
                || ignores(Symptom.SLOWS, operation)
                || reference.usual().get(operation).timed() < ROUTE_REQUESTS_MIN
                || isSlow(operation, reference.latest())) return Optional.empty();
        return findWindow(
                        LASTING_STEPS,
                        REQUESTS_MIN,
                        each -> measure(operation, each).count())
                // Adding up all operations is expensive.
                .filter(window -> operation.equals(Period.ALL)
                        || window.holds(
                                operation,
                                work -> work.meanSeconds()
                                        > ROUTE_SLOWER_FACTOR
                                                * reference
                                                        .usual()
                                                        .get(operation)
                                                        .meanSeconds()))
                .filter(window -> window.holds(part -> isSlow(operation, part)))
                .map(window -> {
                    Slowdown all = measure(operation, window.sum());
                    Harm harm = new Harm(
                            Symptom.SLOWS,
                            operation,
                            List.of(),
                            all.expected() / all.count(),
                            all.actual() / all.count(),
                            Math.round(all.count()),
                            false);
                    return new Found(
                            harm,
                            window.countStepsSinceOnset(step ->
                                    measure(operation, step).count() >= PLAIN_EVENTS_MIN && isSlow(operation, step)));
                });
    }

    private Slowdown measure(String operation, Period period) {
        return Slowdown.measure(operation, period, reference.usual());
    }

    private boolean isSlow(String operation, Period period) {
        Slowdown found = measure(operation, period);
        return found.count() > 0
                && found.actual()
                        >= (operation.equals(Period.ALL)
                                ? found.limit(SLOWER_FACTOR, SLOWER_SECONDS)
                                : found.limit(ROUTE_SLOWER_FACTOR, ROUTE_SLOWER_SECONDS));
    }

    private Optional<Found> findNewError(ErrorHistory errors) {
        if (!reference.longHistory()) return Optional.empty();
        return steps.stream()
                .flatMap(each -> each.newErrors().keySet().stream())
                .distinct()
                .filter(template -> errors.isNewSince(template, reference.step()))
                .flatMap(template -> countLines(template).stream())
                .max(Comparator.comparingLong(each -> each.harm().count()));
    }

    private Optional<Found> countLines(String template) {
        ToDoubleFunction<Period> lines = each -> each.newErrors().getOrDefault(template, 0);
        return findWindow(LASTING_STEPS, ERROR_LINES_MIN, lines).map(window -> {
            double count = window.steps().stream().mapToDouble(lines).sum();
            return new Found(
                    new Harm(Symptom.NEW_ERROR, template, List.of(), 0, count, Math.round(count), false),
                    window.countStepsSinceOnset(step -> lines.applyAsDouble(step) > 0));
        });
    }
}
