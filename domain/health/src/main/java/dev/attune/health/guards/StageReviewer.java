package dev.attune.health.guards;

import dev.attune.health.guards.GuardSampler.GroupValues;
import dev.attune.health.guards.StageReview.Concern;
import dev.attune.health.routes.RouteFinding;
import dev.attune.health.routes.StageTraffic;
import dev.attune.health.routes.TrafficHistory;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.StageVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.health.work.Period;
import dev.attune.health.work.Symptom;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.SignalQuery;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds the findings on single routes and on the whole fleet to the verdicts of the HTTP guards. It never improves a verdict. */
final class StageReviewer {
    private static final int CHART_STEPS_BEFORE = 12;
    private static final int CHART_POINTS_MAX = 30;

    /** The symptoms that {@link HttpGuardEvaluator} finds in the totals if there are no routes. */
    private static final List<Symptom> LOSSES = List.of(Symptom.REJECTS, Symptom.ABANDONED);

    private final SignalQuery query;
    private final long stepMillis;
    private final int stepsPerReport;
    private final long[] endsBefore;
    private final long[] endsDuring;
    private final boolean hasRoutes;
    private final boolean isRepair;
    private final boolean isIdle;
    private final StageTraffic.Group canaries;
    private final StageTraffic.Group baseline;
    private final StageTraffic traffic;

    private record Objection(RouteFinding finding, Verdict verdict, Concern concern, String reason) {}

    StageReviewer(
            StageAnalysis stage, TrafficReader reader, TrafficHistory beforeRollout, boolean isRepair, boolean isIdle) {
        HttpGuardEvaluator requests = stage.requests();
        this.isIdle = isIdle;
        this.isRepair = isRepair;
        query = stage.query();
        stepMillis = stage.store().steps().millis();
        stepsPerReport = reader.countStepsPerReport(requests.canaries());
        endsBefore = requests.endsOfHistory();
        endsDuring = requests.endsAfter();
        hasRoutes = reader.hasRoutes() && reader.knowsRoutes(requests);
        canaries = new StageTraffic.Group(
                reader.read(requests.canaries(), endsBefore), reader.read(requests.canaries(), endsDuring));
        baseline = new StageTraffic.Group(
                reader.read(requests.baseline(), endsBefore), reader.read(requests.baseline(), endsDuring));
        List<Period> earlier = reader.read(stage.fleet().on(ComparisonSide.OTHER), endsDuring);
        traffic = new StageTraffic(canaries, baseline, earlier, beforeRollout, stepsPerReport);
    }

    /** @param enforced whether the guard's verdict counts for the stage */
    StageReview review(StageReview given, GuardSpec.Http guard, boolean enforced) {
        String name = guard.guard().name();
        Objection objection = findObjection(guard).orElse(null);
        List<GuardVerdict> tiles = new ArrayList<>(given.stage().tiles());
        int index = tiles.stream().map(GuardVerdict::guard).toList().indexOf(name);
        if (objection == null || index < 0) return given;
        GuardVerdict old = tiles.get(index);
        if (old.verdict().rollsBack())
            return LOSSES.contains(objection.finding.symptom()) ? reword(given, old, objection.finding) : given;
        RouteFinding finding = objection.finding;
        double change = finding.symptom() == Symptom.FAILS ? Double.NaN : finding.change();
        tiles.set(
                index,
                new GuardVerdict(
                        name,
                        objection.verdict,
                        change,
                        Double.NaN,
                        Double.NaN,
                        old.evidence(),
                        finding.steps(),
                        objection.reason));
        Map<String, StageReview.Chart> charts = addChart(given, name, finding);
        int order = objection.verdict.compareTo(given.stage().verdict());
        boolean decides = enforced && (order > 0 || (order == 0 && objection.concern.compareTo(given.concern()) > 0));
        return decides
                ? new StageReview(
                        new StageVerdict(objection.verdict, name + ": " + objection.reason, tiles),
                        objection.concern,
                        charts)
                : new StageReview(
                        new StageVerdict(given.stage().verdict(), given.stage().reason(), tiles),
                        given.concern(),
                        charts);
    }

    /** The total of completed requests fails sooner than a route, but cannot tell such losses from a hang. */
    private StageReview reword(StageReview given, GuardVerdict old, RouteFinding finding) {
        if (!hasRoutes) return given;
        String reason = "on the canaries, " + finding.describe(stepMillis);
        GuardVerdict tile = new GuardVerdict(
                old.guard(),
                old.verdict(),
                finding.change(),
                old.lower(),
                old.upper(),
                old.evidence(),
                old.points(),
                reason);
        StageVerdict stage = given.stage();
        return new StageReview(
                new StageVerdict(
                        stage.verdict(),
                        stage.reason().replace(old.reason(), reason),
                        stage.tiles().stream()
                                .map(each -> each.equals(old) ? tile : each)
                                .toList()),
                given.concern(),
                addChart(given, old.guard(), finding));
    }

    private Map<String, StageReview.Chart> addChart(StageReview given, String guard, RouteFinding finding) {
        Map<String, StageReview.Chart> all = new HashMap<>(given.charts());
        all.put(guard, draw(finding));
        return all;
    }

    private Optional<Objection> findObjection(GuardSpec.Http guard) {
        List<Symptom> symptoms = switch (guard.aspect()) {
            case ERRORS -> List.of(Symptom.FAILS);
            // Instances in an outage are no reference for the speed or the load of those that work.
            case LATENCY -> isRepair ? List.of() : List.of(Symptom.SLOWS);
            case THROUGHPUT ->
                isRepair ? LOSSES : List.of(Symptom.REJECTS, Symptom.ABANDONED, Symptom.REDIRECTS, Symptom.SILENT);
        };
        double margin = guard.guard().margin();
        List<Symptom> onCanaries = symptoms.stream()
                .filter(each -> hasRoutes || each == Symptom.REDIRECTS || each == Symptom.SLOWS)
                .filter(each -> each != Symptom.SILENT || !isIdle)
                .toList();
        return Stream.concat(
                        traffic.findOnCanaries(onCanaries, margin).map(this::judgeCanaries).stream(),
                        traffic.findOnFleet(isRepair ? List.of() : symptoms, margin).map(this::judgeFleet).stream())
                .map(this::allowForRefusedReports)
                .max(Comparator.comparing(Objection::verdict).thenComparing(Objection::concern));
    }

    /** Requests that seem to vanish may be in reports that the leader has refused. */
    private Objection allowForRefusedReports(Objection objection) {
        RouteFinding finding = objection.finding;
        return finding.symptom() == Symptom.SILENT && query.mayLackReports(finding.steps() * stepMillis)
                ? new Objection(finding, Verdict.INCONCLUSIVE, Concern.NONE, StallDetector.REPORTS_REFUSED)
                : objection;
    }

    private Objection judgeCanaries(RouteFinding finding) {
        String reason = "on the canaries, " + finding.describe(stepMillis);
        if (!finding.proven())
            return new Objection(finding, Verdict.INCONCLUSIVE, Concern.NONE, reason + ", but this is not certain yet");
        return switch (finding.symptom()) {
            case FAILS, REJECTS, ABANDONED, SLOWS, DIES, UNREADY, NEW_ERROR, MULTIPLIES ->
                new Objection(finding, Verdict.REGRESSION, Concern.NONE, reason);
            case REDIRECTS -> new Objection(finding, Verdict.INCONCLUSIVE, Concern.DOUBTFUL, reason);
            case SILENT -> new Objection(finding, Verdict.INCONCLUSIVE, Concern.VANISHING, reason);
        };
    }

    private Objection judgeFleet(RouteFinding finding) {
        String reason = "the fleet is far worse than before the rollout: " + finding.describe(stepMillis);
        return finding.proven()
                ? new Objection(finding, Verdict.INCONCLUSIVE, Concern.HELD, reason)
                : new Objection(finding, Verdict.INCONCLUSIVE, Concern.NONE, reason + ", but this is not certain yet");
    }

    private StageReview.Chart draw(RouteFinding finding) {
        List<GroupValues> points =
                new ArrayList<>(listPoints(finding, endsBefore, canaries.before(), baseline.before()));
        points.removeIf(each -> each.atMillis() <= endsBefore[endsBefore.length - 1] - CHART_STEPS_BEFORE * stepMillis);
        // The history can end minutes before the stage, so a line between them would show an earlier decline.
        if (!points.isEmpty())
            points.add(new GroupValues(endsBefore[endsBefore.length - 1] + 1, Double.NaN, Double.NaN));
        points.addAll(listPoints(finding, endsDuring, canaries.during(), baseline.during()));
        boolean isDuration = finding.symptom() == Symptom.SLOWS;
        return new StageReview.Chart(
                finding.route(), isDuration, isDuration ? finding.figures().limit() : Double.NaN, points);
    }

    private List<GroupValues> listPoints(RouteFinding finding, long[] ends, List<Period> own, List<Period> others) {
        int width = stepsPerReport * (1 + (ends.length - 1) / stepsPerReport / CHART_POINTS_MAX);
        double unit = finding.symptom() == Symptom.SLOWS ? 1 : 1_000.0 / stepMillis;
        List<GroupValues> points = new ArrayList<>();
        for (int to = ends.length % width + width; to <= ends.length; to += width)
            points.add(new GroupValues(
                    ends[to - 1],
                    unit * finding.measure(own.subList(to - width, to)),
                    unit * finding.measure(others.subList(to - width, to))));
        return points;
    }
}
