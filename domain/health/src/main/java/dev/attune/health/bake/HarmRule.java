package dev.attune.health.bake;

import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Proof;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.compare.Thresholds.Line;
import dev.attune.health.work.ErrorHistory;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import dev.attune.health.work.WorkProgress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses the {@link Thresholds} for an application after its writes, and leaves out what a write is excused for. */
public final class HarmRule {
    public static final int REQUESTS_MIN = 20;

    /** Harm must last for two minutes, or for one if it is sure. */
    static final int LASTING_STEPS = 12;

    static final double INCIDENT_RISE = Thresholds.INCIDENT_RISE;
    /** With fewer expected requests, silence can be random. */
    static final int SILENCED_REQUESTS_MIN = 50;

    static final double UNREADY_SHARE = 0.5;

    private static final int SURE_STEPS = 6;
    private static final int INCIDENT_STEPS = 3;
    private static final Thresholds ANY_SYMPTOM = Thresholds.REPORTED
            .only(each -> each.isOfRequests() && each.scope().hasTotal())
            .only(each -> each.symptom() != Symptom.SILENT && each.symptom() != Symptom.UNREADY)
            .shorten(0)
            .with(Proof.PLAIN);

    private final Reference reference;
    private final List<Period> steps;
    private final List<Thresholds> rows;
    private final WriteExcuse excuse;
    private final boolean countsUnavailable;

    /** @param steps the steps since the first write, oldest first */
    public HarmRule(Reference reference, List<Period> steps) {
        this(reference, steps, List.of(Thresholds.SURE, Thresholds.REPORTED), WriteExcuse.NONE);
    }

    private HarmRule(Reference reference, List<Period> steps, List<Thresholds> rows, WriteExcuse excuse) {
        this.reference = reference;
        this.steps = steps;
        this.rows = rows;
        this.excuse = excuse;
        countsUnavailable = excuse == WriteExcuse.SWITCH_OFF
                ? UnavailableResponses.areTimeouts(Period.sumNewest(steps, SURE_STEPS), reference)
                : !excuse.isIntended();
    }

    /** Returns the rule for harm that need not have lasted. */
    static HarmRule ofLastMoments(Reference reference, List<Period> steps) {
        return new HarmRule(reference, steps, List.of(Thresholds.INCIDENT), WriteExcuse.NONE);
    }

    /** Returns the rule for the harm that an excuse does not cover. */
    HarmRule beyond(WriteExcuse other) {
        return new HarmRule(reference, steps, rows, other);
    }

    /** Returns the clearest harm to the application. */
    public Optional<Found> find(ErrorHistory errors) {
        return findClearest(
                _ -> true,
                each -> each.symptom() != Symptom.NEW_ERROR || errors.isNewSince(each.subject(), reference.step()));
    }

    /** Returns the clearest harm to its own work other than requests. */
    public Optional<Found> findOnOtherWork() {
        return findClearest(each -> !each.isOfRequests(), each -> each.kind().isOwn());
    }

    private Optional<Found> findClearest(Predicate<Line> lines, Predicate<Harm> counts) {
        return rows.stream()
                .flatMap(row -> compare(Observed.of(steps), reference, row.only(lines)))
                .filter(each -> counts.test(each.harm()) && !isExcused(each.harm()) && !isRetry(each.harm()))
                .min(Comparator.comparing((Found each) -> !each.harm().kind().isOwn())
                        .thenComparing(each -> each.harm().symptom() == Symptom.NEW_ERROR)
                        .thenComparing(each -> each.harm().mayBeRetries()));
    }

    private Stream<Found> compare(Observed observed, Reference past, Thresholds row) {
        Thresholds rest = row.only(each -> !excuse.covers(each.symptom()));
        return Comparison.compare(observed, past, countsUnavailable ? rest : rest.excuseUnavailable()).stream();
    }

    private boolean isExcused(Harm harm) {
        if (harm.kind() != WorkKind.REQUESTS) {
            Work now = readNewest(harm, SURE_STEPS);
            return harm.symptom() == Symptom.FAILS && !countsUnavailable && 2 * now.failed() < now.errors();
        }
        if (!excuse.isIntended() || harm.symptom() != Symptom.SILENT) return false;
        // A load balancer sends nothing to instances that are unready on purpose.
        Period now = Period.sumNewest(steps, LASTING_STEPS);
        WorkProgress progress = reference.readProgress(now);
        return progress == WorkProgress.IDLE
                || (progress == WorkProgress.UNKNOWN && now.measureUnready() >= UNREADY_SHARE);
    }

    /** In an incident, work that is retried has no success at all. */
    private boolean isRetry(Harm harm) {
        return rows.contains(Thresholds.INCIDENT)
                && harm.kind().isRetried()
                && (harm.mayBeRetries() || readNewest(harm, INCIDENT_STEPS).done() > 0);
    }

    private Work readNewest(Harm harm, int count) {
        return Period.total(
                Period.takeNewest(steps, count),
                each -> each.select(harm.kind()).get(harm.subject()));
    }

    /** Returns whether a period shows any symptom, however briefly. */
    boolean showsSymptom(Period now) {
        return now.measureUnready() >= UNREADY_SHARE
                || (reference.covers(Period.ALL)
                        && Comparison.findClearest(
                                        Observed.of(List.of(now)), reference.withUsual(reference.usual()), ANY_SYMPTOM)
                                .isPresent());
    }

    /** Returns the harm that remains on single instances, with the figures of the first. */
    Optional<Found> findOnInstances() {
        List<String> names = new ArrayList<>();
        List<Found> found = new ArrayList<>();
        for (String name : reference.usual().instances().names())
            findOn(name).ifPresent(each -> {
                names.add(name);
                found.add(each);
            });
        return found.stream().findFirst().map(first -> new Found(first.harm().limitTo(names), first.stepsSinceOnset()));
    }

    /** Only the requests of the others show that a silent instance should have had some. */
    private Optional<Found> findOn(String instance) {
        List<String> names = List.of(instance);
        Reference own = reference.limitTo(each -> each.limitTo(names));
        List<Period> alone = Observed.on(names, steps).steps();
        Observed beside = Observed.beside(names, alone, steps)
                .withWeight(own.usual().successRate() / reference.usual().successRate());
        return Stream.concat(
                        compare(
                                Observed.of(alone),
                                own,
                                Thresholds.INSTANCE.only(each -> each.symptom() != Symptom.SILENT)),
                        compare(beside, own, Thresholds.INSTANCE.only(each -> each.symptom() == Symptom.SILENT)))
                .findFirst();
    }
}
