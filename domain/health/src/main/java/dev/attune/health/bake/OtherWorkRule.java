package dev.attune.health.bake;

import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds harm to one kind of work other than HTTP requests, on the whole application or on its canaries.
 *
 * <p>A message counts as often as it is tried, so one poison message can be most of the work, and can move to a canary with its partition.
 * Failures of such work therefore count only if the application has more of them than before. Unless successes are lost too, they
 * {@linkplain Harm#mayBeRetries may be retries}.
 */
public final class OtherWorkRule {
    private static final int SURE_STEPS = 6;
    private static final int INCIDENT_STEPS = 3;
    private static final int EVENTS_MIN = 10;
    private static final int RUNS_MIN = 5;
    /** Spring Kafka tries a message this often by default. */
    private static final int ATTEMPTS = 10;

    private static final int LATEST_EVENTS_MIN = 5;
    private static final double MOST = 0.5;
    private static final double REFUSED_RISE = 0.8;
    private static final double CANARY_RISE = 0.05;
    private static final double QUIET_CANARY_RISE = 0.15;
    private static final int QUIET_CANARY_MESSAGES_MIN = 2;
    private static final double LASTING_GROWTH = 4;
    private static final double LOST_SHARE_MIN = 0.25;
    private static final double LOST_DEVIATIONS_MIN = 3;
    private static final double SLOWER_FACTOR = 3;
    private static final double SLOWER_SECONDS = 0.05;

    private final WorkKind kind;
    private final Reference reference;
    private final List<Period> all;
    private final List<Period> own;
    // Empty if the whole application is judged.
    private final Collection<String> canaries;

    private OtherWorkRule(
            WorkKind kind, Reference reference, List<Period> steps, List<Period> own, Collection<String> canaries) {
        this.kind = kind;
        this.reference = reference.select(kind);
        this.all = Period.select(steps, kind);
        this.own = own;
        this.canaries = canaries;
    }

    /**
     * Returns the rule for the canaries of a stage.
     *
     * @param steps those of the application since the canaries got the value
     * @param own the canaries' work of this kind in the same steps
     */
    public static OtherWorkRule ofCanaries(
            WorkKind kind, Reference reference, List<Period> steps, List<Period> own, Collection<String> canaries) {
        return new OtherWorkRule(kind, reference, steps, own, canaries);
    }

    /** Returns the clearest harm to any other work of an application. */
    public static Optional<Found> findOnAll(Reference reference, List<Period> steps) {
        return findOnAll(reference, steps, any -> false);
    }

    static Optional<Found> findOnAll(Reference reference, List<Period> steps, Predicate<Harm> isExcused) {
        return listRules(reference, steps)
                .flatMap(rule -> rule.find().or(rule::findStop).stream())
                .filter(each -> !isExcused.test(each.harm()))
                .min(Comparator.comparing((Found each) -> !each.harm().sure())
                        .thenComparing(each -> each.harm().mayBeRetries())
                        .thenComparing(each -> each.harm().symptom()));
    }

    /** Returns that most of some work has failed in the last moments. Work that is retried must have no success at all. */
    static Optional<Found> findIncident(Reference reference, List<Period> steps) {
        Period now = Period.sumNewest(steps, INCIDENT_STEPS);
        return listRules(reference, steps)
                .flatMap(rule ->
                        rule.findOnOperations(each -> rule.findLoss(Symptom.FAILS, each, INCIDENT_STEPS)).stream())
                .filter(each -> !each.harm().mayBeRetries())
                .filter(each -> !each.harm().kind().isRetried()
                        || now.select(each.harm().kind())
                                        .get(each.harm().subject())
                                        .done()
                                == 0)
                .findFirst();
    }

    private static Stream<OtherWorkRule> listRules(Reference reference, List<Period> steps) {
        return reference.usual().others().keySet().stream()
                .filter(WorkKind::isOwn)
                .map(kind -> new OtherWorkRule(kind, reference, steps, Period.select(steps, kind), List.of()));
    }

    /** Returns harm that has lasted for two minutes, or for one if most of the work is lost. */
    public Optional<Found> find() {
        Stream<Found> losses = Stream.of(Symptom.FAILS, Symptom.REJECTS, Symptom.ABANDONED)
                .flatMap(symptom -> findOnOperations(each -> findLoss(symptom, each, SURE_STEPS)).stream());
        return preferClear(Stream.concat(losses, findLasting(HarmRule.LASTING_STEPS).stream())
                        .toList())
                .stream()
                .findFirst();
    }

    /** A poison message must not hide other harm. */
    private static List<Found> preferClear(List<Found> found) {
        List<Found> clear =
                found.stream().filter(each -> !each.harm().mayBeRetries()).toList();
        return clear.isEmpty() ? found : clear;
    }

    /** Returns a sign of harm that needs more time to be confirmed. */
    public Optional<Harm> findSuspicion() {
        return findLasting(SURE_STEPS)
                .map(Found::harm)
                .or(() -> findOnOperations(this::findNoSuccess).map(Found::harm));
    }

    private Optional<Found> findLasting(int stepsMin) {
        return findOnOperations(each -> findFailures(each, stepsMin))
                .or(() -> findOnOperations(each -> findSlowness(each, stepsMin)));
    }

    /** Names the operation if the harm is limited to one. */
    private Optional<Found> findOnOperations(Function<String, Optional<Found>> rule) {
        List<Found> single = preferClear(own.stream()
                .flatMap(each -> each.operations().names().stream())
                .distinct()
                .filter(each -> !each.equals(Period.UNMATCHED))
                .flatMap(each -> rule.apply(each).stream())
                .toList());
        Optional<Found> largest =
                single.stream().max(Comparator.comparingLong(each -> each.harm().count()));
        if (single.size() == 1) return largest;
        return preferClear(Stream.concat(rule.apply(Period.ALL).stream(), largest.stream())
                        .toList())
                .stream()
                .findFirst();
    }

    private Optional<Window> findWindow(String operation, int stepsMin, double eventsMin, Symptom symptom) {
        // A burst reaches into each third of a later window, but it has ended by then.
        Work newest = Work.NONE;
        for (int i = own.size() - 1; i >= 0 && newest.all() == 0; i--)
            newest = own.get(i).get(operation);
        if (symptom.count(newest) == 0) return Optional.empty();
        return Window.find(
                own, reference.stepsPerReport(), stepsMin, eventsMin, each -> symptom.count(each.get(operation)));
    }

    private int countEventsMin() {
        return kind == WorkKind.RUNS ? RUNS_MIN : EVENTS_MIN;
    }

    /** Finds that a symptom has replaced most successes. */
    private Optional<Found> findLoss(Symptom symptom, String operation, int stepsMin) {
        return findWindow(operation, stepsMin, countEventsMin(), symptom).flatMap(window -> {
            Figures figures = new Figures(operation, window.steps().size());
            double rise = symptom == Symptom.FAILS ? MOST : REFUSED_RISE;
            double worst = kind.isRetried() ? 0 : figures.measureWorst(symptom);
            double limit = worst + Math.max(HarmRule.INCIDENT_RISE, rise * (1 - worst));
            Predicate<Work> isHarm = work -> symptom.measureShare(work) >= limit;
            boolean holds = figures.isComparable()
                    && window.holds(operation, isHarm)
                    && 2 * figures.now.done() < figures.expectSuccesses()
                    && figures.isLimitedToCanaries(symptom)
                    && figures.areFailuresNew(1);
            return holds ? Optional.of(figures.report(symptom, window, isHarm, true)) : Optional.empty();
        });
    }

    /** Finds that a part of the work keeps failing. A quiet canary has too little time for many failures, so their share must be larger. */
    private Optional<Found> findFailures(String operation, int stepsMin) {
        int eventsMin = countEventsMin() * (kind.isRetried() ? ATTEMPTS : 1);
        if (canaries.isEmpty()) return findFailures(operation, stepsMin, eventsMin, HarmRule.INCIDENT_RISE);
        Optional<Found> many = findFailures(operation, stepsMin, eventsMin, CANARY_RISE);
        return many.isPresent() || !kind.isRetried()
                ? many
                : findFailures(operation, stepsMin, QUIET_CANARY_MESSAGES_MIN * ATTEMPTS, QUIET_CANARY_RISE);
    }

    private Optional<Found> findFailures(String operation, int stepsMin, double lastingEventsMin, double rise) {
        double eventsMin = lastingEventsMin * stepsMin / HarmRule.LASTING_STEPS;
        return findWindow(operation, stepsMin, eventsMin, Symptom.FAILS).flatMap(window -> {
            Figures figures = new Figures(operation, window.steps().size());
            double limit = figures.measureWorst(Symptom.FAILS) + rise;
            Predicate<Work> isHarm = work -> Symptom.FAILS.measureShare(work) >= limit;
            boolean holds = figures.isComparable()
                    && window.holds(operation, isHarm)
                    && figures.outgrowsUsualFailures()
                    && figures.isLimitedToCanaries(Symptom.FAILS)
                    && figures.areFailuresNew(LASTING_GROWTH);
            return holds ? Optional.of(figures.report(Symptom.FAILS, window, isHarm, false)) : Optional.empty();
        });
    }

    /** Work that arrives in batches may fail without lasting. */
    private Optional<Found> findNoSuccess(String operation) {
        Figures figures = new Figures(operation, Math.min(own.size(), SURE_STEPS));
        return figures.now.done() == 0 && figures.now.errors() >= RUNS_MIN && figures.areFailuresNew(1)
                ? Optional.of(new Found(figures.toHarm(Symptom.FAILS, false, false), figures.steps))
                : Optional.empty();
    }

    private Optional<Found> findSlowness(String operation, int stepsMin) {
        Work usual = reference.usual().get(operation);
        double limit = Math.max(SLOWER_FACTOR * usual.meanSeconds(), usual.meanSeconds() + SLOWER_SECONDS);
        Predicate<Work> isSlow = work -> work.meanSeconds() >= limit;
        // Another mix of operations is no slowdown.
        if (!kind.isAwaited()
                || operation.equals(Period.ALL)
                || !reference.covers(operation)
                || isSlow.test(reference.latest().get(operation))) return Optional.empty();
        return Window.find(
                        own,
                        reference.stepsPerReport(),
                        stepsMin,
                        HarmRule.REQUESTS_MIN,
                        each -> each.get(operation).timed())
                .filter(window -> window.holds(operation, isSlow))
                .flatMap(window -> {
                    Figures figures = new Figures(operation, window.steps().size());
                    double mean = figures.now.meanSeconds();
                    if (2 * figures.others.meanSeconds() > mean) return Optional.empty();
                    long count = Math.round(figures.now.timed());
                    return Optional.of(new Found(
                            new Harm(
                                    Symptom.SLOWS, operation, List.of(), usual.meanSeconds(), mean, count, false, kind),
                            window.countStepsSinceOnset(step -> isSlow.test(step.get(operation)))));
                });
    }

    /** Finds that an operation which had work in each minute of the last hour has none, while the instances go on reporting. */
    private Optional<Found> findStop() {
        return reference.usual().operations().names().stream()
                .filter(each -> reference.steadyOperations().contains(each) && reference.covers(each))
                .flatMap(each -> findStop(each).stream())
                .findFirst();
    }

    private Optional<Found> findStop(String operation) {
        double perStep =
                reference.usual().get(operation).done() / reference.usual().steps();
        if (reference.latest().get(operation).done() == 0) return Optional.empty();
        return Window.find(
                        own,
                        reference.stepsPerReport(),
                        HarmRule.LASTING_STEPS,
                        HarmRule.SILENCED_REQUESTS_MIN,
                        any -> perStep)
                .filter(window -> window.holds(operation, work -> work.all() == 0)
                        && window.holds(part -> part.isHeard() && part.knowsOperations() && !part.incomplete()))
                .map(window -> new Found(
                        new Harm(
                                Symptom.SILENT,
                                operation,
                                List.of(),
                                perStep * window.steps().size(),
                                0,
                                0,
                                false,
                                kind),
                        window.countStepsSinceOnset(step -> step.get(operation).all() == 0)));
    }

    /** The work of one operation in the newest steps, and what it is compared with. */
    private final class Figures {
        final String operation;
        final int steps;
        final Work now;
        final Work others;
        final Work usual;

        Figures(String operation, int steps) {
            this.operation = operation;
            this.steps = steps;
            now = Period.total(Period.takeNewest(own, steps), each -> each.get(operation));
            others = canaries.isEmpty()
                    ? Work.NONE
                    : Period.total(Period.takeNewest(all, steps), each -> each.get(operation))
                            .minus(now);
            usual = reference.covers(operation) ? reference.usual().get(operation) : others;
        }

        /** Returns whether this work is known to succeed without the value, earlier or on other instances. */
        boolean isComparable() {
            return usual.done() >= EVENTS_MIN;
        }

        /** The write may be an attempt to end an incident. */
        double measureWorst(Symptom symptom) {
            Work latest = canaries.isEmpty()
                    ? reference.latest().get(operation)
                    : reference.latest().limitTo(canaries).total();
            double share = symptom.measureShare(usual);
            return latest.all() < LATEST_EVENTS_MIN ? share : Math.max(share, symptom.measureShare(latest));
        }

        double expectSuccesses() {
            Period before = reference.usual();
            if (!reference.covers(operation))
                return others.done()
                        * canaries.size()
                        / Period.sumNewest(all, steps).instances().names().size();
            double expected = usual.done() * steps / before.steps();
            if (canaries.isEmpty()) return expected;
            double share =
                    before.limitTo(canaries).total().done() / before.total().done();
            return expected * (share > 0 ? share : Math.min(1, canaries.size() * before.steps() / before.exposure()));
        }

        /** Returns whether retries of one message would explain the failures. */
        private boolean mayBeRetries() {
            if (!kind.isRetried()) return false;
            // A poison message blocks its partition, which can be half of the work.
            if (canaries.isEmpty() && now.done() > 0 && isOnlyOneFailing()) return true;
            // Rare messages need longer than the window to be missed.
            int failing = 0;
            while (failing < own.size() && failsOnly(own.get(own.size() - 1 - failing))) failing++;
            return !new Figures(operation, Math.max(steps, failing)).hasLostSuccesses();
        }

        private boolean failsOnly(Period step) {
            return step.get(operation).done() == 0 && step.get(operation).errors() > 0;
        }

        private boolean isOnlyOneFailing() {
            Period present = Period.sumNewest(all, steps);
            return countFailing(present) == 1 && present.countServing() > 1;
        }

        /** The traffic may also have fallen. So most successes must be missing, or about as many as have failed. */
        private boolean hasLostSuccesses() {
            double expected = expectSuccesses();
            double lost = expected - now.done();
            return lost >= LOST_DEVIATIONS_MIN * Math.sqrt(expected)
                    && (lost > MOST * expected || (lost >= LOST_SHARE_MIN * expected && 2 * lost >= now.errors()));
        }

        boolean outgrowsUsualFailures() {
            return now.errors() > LASTING_GROWTH * Symptom.FAILS.measureShare(usual) * now.all()
                    || 2 * now.done() < now.errors() / ATTEMPTS;
        }

        boolean isLimitedToCanaries(Symptom symptom) {
            if (others.all() < EVENTS_MIN || 2 * symptom.measureShare(others) < symptom.measureShare(now)) return true;
            // The others may be retrying a message of their own.
            return kind.isRetried()
                    && now.done() == 0
                    && (others.done() >= EVENTS_MIN || others.errors() < 2 * expectOtherFailures());
        }

        private double expectOtherFailures() {
            Period latest = reference.latest();
            return scale(
                    latest.total().errors() - latest.limitTo(canaries).total().errors(), latest);
        }

        /**
         * Returns whether these are other failures than those of a message that was already being retried.
         *
         * @param growth by how much retries that had just begun may have grown
         */
        boolean areFailuresNew(double growth) {
            if (!kind.isRetried()) return true;
            double before = growth * scale(reference.latest().get(operation).errors(), reference.latest());
            if (now.done() > 0)
                before = Math.max(before, scale(reference.usual().get(operation).errors(), reference.usual()));
            return now.errors() + others.errors() - before >= MOST * now.errors()
                    || (now.done() == 0 && haveFailuresSpread());
        }

        /** A poison message can move to another instance, but then the first one recovers. */
        private boolean haveFailuresSpread() {
            Period latest = reference.latest();
            Period present = Period.sumNewest(all, Math.min(steps, INCIDENT_STEPS));
            if (latest.get(operation).done() == 0) return false;
            if (canaries.isEmpty()) return countFailing(present) > countFailing(latest) && countFailing(present) > 1;
            Work before = latest.limitTo(canaries).total();
            boolean hasMoved = 2 * others.errors() < expectOtherFailures() && countFailing(latest) == 1;
            return !hasMoved && before.done() > 0 && (others.done() >= EVENTS_MIN || before.errors() == 0);
        }

        private static long countFailing(Period period) {
            return period.instances().names().stream()
                    .filter(each -> period.instances().get(each).errors() > 0)
                    .count();
        }

        /** Converts a count of an earlier period to the length of this one. */
        private double scale(double count, Period period) {
            return count * steps / Math.max(1, period.steps());
        }

        Found report(Symptom symptom, Window window, Predicate<Work> isHarm, boolean sure) {
            boolean mayBeRetries = symptom == Symptom.FAILS && mayBeRetries();
            return new Found(
                    toHarm(symptom, sure && !mayBeRetries, mayBeRetries),
                    window.countStepsSinceOnset(step -> isHarm.test(step.get(operation))));
        }

        Harm toHarm(Symptom symptom, boolean sure, boolean mayBeRetries) {
            return new Harm(
                    symptom,
                    operation,
                    List.of(),
                    symptom.count(usual) / Math.max(1, usual.all()),
                    symptom.measureShare(now),
                    Math.round(now.all()),
                    sure,
                    kind,
                    mayBeRetries);
        }
    }
}
