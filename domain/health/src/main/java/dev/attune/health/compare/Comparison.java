package dev.attune.health.compare;

import dev.attune.health.compare.Detector.Measure;
import dev.attune.health.compare.Thresholds.Line;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.WorkKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides whether work is worse than its reference: the past, or the other instances. It looks at windows that end at the present. */
public final class Comparison {
    private static final int PARTS = 3;
    private static final int MINUTE_STEPS = 6;

    private final Figures all;
    private final Line line;
    private final Detector detector;
    private final int size;
    private final int stepsPerReport;

    private Comparison(Figures all, Line line) {
        this.all = all;
        this.line = line;
        detector = line.detector();
        size = all.listSteps().size();
        stepsPerReport = all.reference.stepsPerReport();
    }

    /** Returns the harms in the order of the thresholds' lines, and the largest of a line first. Those that may be retries are last. */
    public static List<Found> compare(Observed observed, Reference reference, Thresholds thresholds) {
        List<Found> found = new ArrayList<>();
        Map<WorkKind, Figures> kinds = new EnumMap<>(WorkKind.class);
        for (WorkKind kind : WorkKind.values())
            if (observed.steps().stream().anyMatch(each -> each.select(kind).steps() > 0))
                kinds.put(kind, new Figures(kind, observed, reference, thresholds));
        for (Line line : thresholds.lines())
            kinds.forEach((kind, figures) -> {
                if (line.scope().kinds().test(kind)) found.addAll(new Comparison(figures, line).find());
            });
        found.sort(Comparator.comparing(each -> each.harm().mayBeRetries()));
        return found;
    }

    /** Returns the first harm of {@link #compare}. */
    public static Optional<Harm> findClearest(Observed observed, Reference reference, Thresholds thresholds) {
        return compare(observed, reference, thresholds).stream().findFirst().map(Found::harm);
    }

    /** Returns the requests that the observed instances would have completed if nothing hung; NaN without a reference. */
    public static double expectRequests(Observed observed, Reference reference) {
        return HangDetector.expect(new Figures(WorkKind.REQUESTS, observed, reference, Thresholds.GROSS), Period.ALL);
    }

    private List<Found> find() {
        List<Found> single = listOperations()
                .flatMap(each -> find(each).stream())
                .sorted(Comparator.comparingLong(each -> -each.harm().count()))
                .toList();
        long clear = single.stream().filter(each -> !each.harm().mayBeRetries()).count();
        // Harm that is limited to one operation is named by it.
        if (!line.scope().hasTotal() || (clear == 0 ? single.size() : clear) == 1) return single;
        return Stream.concat(find(Period.ALL).stream(), single.stream()).toList();
    }

    private Stream<String> listOperations() {
        if (detector.symptom() == Symptom.NEW_ERROR)
            return all.listSteps().stream()
                    .flatMap(each -> each.newErrors().keySet().stream())
                    .distinct();
        if (!line.scope().hasOperations() || (all.kind == WorkKind.REQUESTS && !all.knowsOperations()))
            return Stream.empty();
        Stream<String> names = all.kind == WorkKind.REQUESTS
                ? all.usual().operations().names().stream()
                        .filter(each -> all.usual().get(each).served() > 0)
                : Stream.concat(Stream.of(all.usual()), all.listSteps().stream())
                        .flatMap(each -> each.operations().names().stream())
                        .distinct();
        return names.filter(each -> !each.equals(Period.UNMATCHED));
    }

    private Optional<Found> find(String operation) {
        if (!detector.applies(all, operation)) return Optional.empty();
        return switch (all.proof()) {
            case PLAIN, EXACT, LIKELY ->
                detector.countWork(all, operation) < line.work()
                        ? Optional.empty()
                        : measure(all, operation).map(each -> new Found(each.harm(), size - 1));
            case LASTING -> findLasting(operation);
            case MEASURED, SUSPECTED, CERTAIN, PROVEN -> findSignificant(operation);
        };
    }

    private Optional<Measure> measure(Figures window, String operation) {
        return detector.shows(window, operation) ? detector.measure(window, operation) : Optional.empty();
    }

    /** Takes the shortest window that lasts long enough, and has enough work. */
    private Optional<Found> findLasting(String operation) {
        int reports = line.steps() >= MINUTE_STEPS && all.kind == WorkKind.REQUESTS ? 2 : 1;
        int length = Math.max(line.steps(), reports * stepsPerReport);
        if (length > size) return Optional.empty();
        if (!hasWork(length, operation)) {
            if (!hasWork(size, operation)) return Optional.empty();
            // A binary search, because adding up a window is expensive.
            for (int enough = size; length < enough; ) {
                int middle = (length + enough) / 2;
                if (hasWork(middle, operation)) enough = middle;
                else length = middle + 1;
            }
        }
        List<Figures> parts = split(length);
        if (!holds(parts, operation)) return Optional.empty();
        // The harm had begun by the end of the first part, or in an earlier step from which on it is plain.
        int onset = length - parts.getLast().listSteps().size();
        while (onset < length - 1
                && detector.isPlain(all.select(1, onset), operation)
                && detector.isPlain(all.select(1, onset + 1), operation)) onset++;
        int stepsSinceOnset = onset;
        return detector.measure(all.select(length, 0), operation).map(each -> new Found(each.harm(), stepsSinceOnset));
    }

    private boolean hasWork(int length, String operation) {
        return detector.countWork(all.select(length, 0), operation) >= line.work();
    }

    /** Short windows show harm that began late, and long ones show rare routes. */
    private Optional<Found> findSignificant(String operation) {
        int[] lengths = IntStream.of(MINUTE_STEPS, PARTS * MINUTE_STEPS, size)
                .map(each -> Math.min(size, Math.max(each, PARTS * stepsPerReport)) / stepsPerReport * stepsPerReport)
                .filter(each -> each > 0)
                .distinct()
                .toArray();
        for (int length : lengths) {
            Measure found = measure(all.select(length, 0), operation).orElse(null);
            if (found == null || !(found.score() >= all.proof().score())) continue;
            List<Figures> parts = split(length);
            boolean counts = all.proof() == Proof.PROVEN
                    ? length >= line.steps() && parts.size() == PARTS && holds(parts, operation)
                    : all.proof() == Proof.MEASURED
                            || found.isRare()
                            || detector.shows(parts.getFirst(), operation)
                            || parts.getFirst().countSuccesses(operation) == 0
                            || (length == lengths[0] && found.score() >= Proof.CERTAIN.score());
            if (counts) return Optional.of(new Found(found.harm(), length - 1));
        }
        return Optional.empty();
    }

    private boolean holds(List<Figures> parts, String operation) {
        return parts.stream()
                .allMatch(each -> detector.countWork(each, operation) > 0 && detector.shows(each, operation));
    }

    /** Returns the newest steps in up to three parts of whole reports, the newest first. */
    private List<Figures> split(int length) {
        int reports = length / stepsPerReport;
        int count = Math.min(PARTS, reports);
        List<Figures> parts = new ArrayList<>();
        for (int i = 1, ago = 0; i <= count; i++) {
            int end = i == count ? length : Math.ceilDiv(reports * i, count) * stepsPerReport;
            parts.add(all.select(end - ago, ago));
            ago = end;
        }
        return parts;
    }
}
