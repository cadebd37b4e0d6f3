package dev.attune.autopilot.verdicts;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.api.rollouts.StageAssessment;
import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.QueryTimeout;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.http.Json;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.VerdictRecord.Judgement;
import dev.attune.tuning.policy.GuardSampler;
import dev.attune.tuning.policy.GuardSpec;
import dev.attune.tuning.policy.StageAnalysis;
import dev.attune.tuning.policy.StageReadings.Change;
import dev.attune.tuning.signal.ComparisonSide;
import dev.attune.tuning.signal.ConnectedInstances;
import dev.attune.tuning.signal.Disturbances;
import dev.attune.tuning.verdict.GuardVerdict;
import dev.attune.tuning.verdict.StageEvaluator;
import dev.attune.tuning.verdict.StageEvidence;
import dev.attune.tuning.verdict.StageEvidence.NewError;
import dev.attune.tuning.verdict.StageVerdict;
import dev.attune.tuning.verdict.Verdict;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Monitors the stages of one guarded rollout. Not thread-safe. */
final class StageWatch {
    /** Error templates are ignored until logs have been counted for this long, because at first all of them are new. */
    private static final int WARM_STEPS = 6;

    /** The minimum number of steps for a stage to pass, however short the stage is configured to be. */
    private static final int PASS_STEPS_MIN = 6;

    /** Within this time of a deployment, its effect cannot be distinguished from that of the release. */
    private static final long DEPLOYMENT_MARGIN_MILLIS = 600_000;

    private final LeaderSignalStore signals;
    private final List<GuardSpec> guards;
    private final RolloutTimes times;
    private final GuardCharts charts = new GuardCharts();
    private final Map<String, Double> earlier = new HashMap<>();
    private final Map<String, Double> inStage = new HashMap<>();
    private SortedMap<SignalScope, SortedMap<String, ComparisonSide>> compared = new TreeMap<>();
    private String owner = "";
    private long rollout;
    private long retryMillis;
    private String timeoutReason = "";
    private int stage = -1;
    private long bound;
    private long begunMillis;
    private long calmMillis;
    private long changedAtMillis = -1;
    private long checkedStep = Long.MIN_VALUE;

    StageWatch(LeaderSignalStore signals, List<GuardSpec> guards, RolloutTimes times) {
        this.signals = signals;
        this.guards = List.copyOf(guards);
        this.times = times;
    }

    /**
     * The result of a check.
     *
     * @param evidence the data behind the verdict, as JSON
     */
    record Finding(dev.attune.rollout.record.VerdictRecord verdict, Bytes evidence) {}

    /** Evaluates the stage. Returns empty while canaries have yet to respond, or if this step was already checked. */
    Optional<Finding> check(Rollout rollout, long nowMillis) {
        RolloutRecord record = rollout.record();
        ComparisonGroups sides = ComparisonGroups.of(record, rollout.targets());
        // The bound also moves when a canary is replaced.
        if (record.at().stage() != stage || record.at().bound() != bound) begin(record, sides, nowMillis);
        // The baseline also changes within a stage, when instances are replaced.
        for (SignalScope scope : compared.keySet())
            signals.compare(scope, sides.byScope().getOrDefault(scope, new TreeMap<>()));
        if (!sides.settled()) return Optional.empty();
        if (changedAtMillis < 0) {
            calmMillis = compared.keySet().stream()
                    .mapToLong(times::calmFromMillis)
                    .max()
                    .orElse(0);
            changedAtMillis = Math.max(nowMillis, calmMillis);
        }
        long step = signals.steps().at(nowMillis);
        if (step == checkedStep) return Optional.empty();
        checkedStep = step;
        charts.moveTo(record.step());
        Strategy.Progressive progressive = (Strategy.Progressive) record.plan().strategy();
        long minimum = progressive.stages().get(stage).minimumMillis();
        StageVerdict worst = new StageVerdict(Verdict.INCONCLUSIVE, "nobody has the release in this stage", List.of());
        boolean none = true;
        EvidenceCollector shown = new EvidenceCollector();
        for (SignalScope scope : sides.byScope().keySet()) {
            if (sides.count(scope, ComparisonSide.CANARY) == 0) continue;
            StageVerdict one = evaluate(sides, scope, minimum, nowMillis);
            shown.add(one.verdict(), json(scope, sides, one));
            if (none || one.verdict().compareTo(worst.verdict()) > 0) worst = one;
            none = false;
        }
        if (changedAtMillis > nowMillis && worst.verdict() == Verdict.INCONCLUSIVE)
            worst = new StageVerdict(
                    worst.verdict(), "the metrics still show the release that was rolled back", worst.tiles());
        Judgement judgement = judgement(worst.verdict());
        String reason = judgement == Judgement.UNDECIDED
                ? worst.verdict().name().toLowerCase(Locale.ROOT) + ": " + worst.reason()
                : worst.reason();
        return Optional.of(new Finding(
                new dev.attune.rollout.record.VerdictRecord(record.step(), judgement, score(worst), reason),
                evidence(record, judgement, reason, shown, nowMillis)));
    }

    private void begin(RolloutRecord record, ComparisonGroups sides, long nowMillis) {
        boolean addsNobody = stage >= 0 && record.at().bound() == bound;
        bound = record.at().bound();
        if (addsNobody) {
            // The stage adds no instance, as during the bake time, so the same comparison continues.
            stage = record.at().stage();
            checkedStep = Long.MIN_VALUE;
            return;
        }
        // The evidence of a counting guard carries over to the next stage.
        earlier.putAll(inStage);
        inStage.clear();
        stage = record.at().stage();
        begunMillis = Math.min(record.times().phaseMillis(), nowMillis);
        changedAtMillis = -1;
        checkedStep = Long.MIN_VALUE;
        close(nowMillis);
        rollout = record.number();
        owner = "rollout/" + record.environment() + "/" + record.number();
        compared = sides.byScope();
        compared.forEach((scope, cohorts) -> {
            signals.want(scope, owner, Guards.selectors(guards), List.of());
            signals.compare(scope, cohorts);
            // The canaries may already have the release when the stage is first seen here.
            signals.watchErrors(scope, owner, cohorts, record.times().phaseMillis());
        });
    }

    /** Removes this rollout's selectors, comparison and error counts from the metric store. */
    void close(long nowMillis) {
        compared.keySet().forEach(scope -> {
            signals.want(scope, owner, List.of(), List.of());
            signals.compare(scope, Map.of());
            signals.unwatchErrors(scope, owner, nowMillis);
        });
        compared = new TreeMap<>();
    }

    private StageVerdict evaluate(ComparisonGroups sides, SignalScope scope, long minimumMillis, long nowMillis) {
        SortedMap<String, ComparisonSide> cohorts = sides.byScope().getOrDefault(scope, new TreeMap<>());
        long elapsed = Math.max(0, nowMillis - changedAtMillis);
        StageEvaluator evaluator = new StageEvaluator(
                StageEvaluator.DEFAULT.alpha(),
                Math.max(signals.steps().times(PASS_STEPS_MIN), minimumMillis),
                StageEvaluator.DEFAULT.pointsMin());
        String deployment = signals.deployedSince(scope, begunMillis - DEPLOYMENT_MARGIN_MILLIS)
                .orElse("");
        boolean asked = guards.stream().anyMatch(GuardSpec.NewErrors.class::isInstance);
        List<NewError> errors = asked ? signals.newErrors(scope, owner) : List.of();
        // Usual errors are learned before the release. A baseline group also shows them afterwards.
        long learnedUntil = sides.count(scope, ComparisonSide.BASELINE) == 0 ? changedAtMillis : nowMillis;
        boolean warm =
                signals.sinceMillis(scope) <= learnedUntil - signals.steps().times(WARM_STEPS);
        StageEvidence stage =
                new StageEvidence(List.of(), sides.canaries(), warm ? errors : List.of(), elapsed, deployment);
        Change change = new Change(begunMillis, changedAtMillis, calmMillis);
        Disturbances others = times.findDisturbances(scope, rollout);
        StageVerdict verdict = evaluateWithBackoff(scope, nowMillis, () -> evaluator.evaluate(stage), view -> {
            StageAnalysis analysis =
                    new StageAnalysis(view.store(), withoutDeparted(cohorts, view.fleet()), change, others, nowMillis);
            StageVerdict found = analysis.evaluate(evaluator, guards, stage, earlier);
            charts.record(scope, guards, new GuardSampler(analysis));
            return found;
        });
        for (GuardVerdict tile : verdict.tiles())
            if (Double.isFinite(tile.evidence())) inStage.put(tile.guard(), tile.evidence());
        if (warm || errors.isEmpty()) return verdict;
        return verdict.atLeast(
                Verdict.INCONCLUSIVE, "errors were logged, and it is not known yet which errors are usual");
    }

    /** Leaves out the baseline instances that are no longer connected, as after scaling in. A missing canary still counts. */
    private static ConnectedInstances withoutDeparted(
            SortedMap<String, ComparisonSide> cohorts, ConnectedInstances connected) {
        SortedMap<String, ComparisonSide> remaining = new TreeMap<>(cohorts);
        remaining
                .entrySet()
                .removeIf(each -> each.getValue() == ComparisonSide.BASELINE && !connected.contains(each.getKey()));
        return new ConnectedInstances(remaining);
    }

    /** After a timeout the stage cannot pass, but lost canaries and new errors still fail it. */
    private StageVerdict evaluateWithBackoff(
            SignalScope scope,
            long nowMillis,
            Supplier<StageVerdict> withoutMetrics,
            Function<LeaderSignalStore.View, StageVerdict> withMetrics) {
        try {
            if (nowMillis >= retryMillis) return signals.ask(scope, nowMillis, withMetrics);
        } catch (AttuneException e) {
            if (!QueryTimeout.needsBackoff(e)) throw e;
            retryMillis = nowMillis + QueryTimeout.BACKOFF_MILLIS;
            timeoutReason = String.valueOf(e.getMessage());
        }
        StageVerdict known = withoutMetrics.get();
        return new StageVerdict(Verdict.INCONCLUSIVE, timeoutReason, List.of())
                .atLeast(known.verdict(), known.reason());
    }

    private static Judgement judgement(Verdict verdict) {
        if (verdict.rollsBack()) return Judgement.FAILED;
        return verdict == Verdict.OK ? Judgement.PASSED : Judgement.UNDECIDED;
    }

    /** Returns the strongest evidence of a regression among the guards. */
    private static double score(StageVerdict verdict) {
        double score = 0;
        for (GuardVerdict each : verdict.tiles())
            if (Double.isFinite(each.evidence())) score = Math.max(score, each.evidence());
        return score;
    }

    private ObjectNode json(SignalScope scope, ComparisonGroups sides, StageVerdict verdict) {
        ObjectNode json = Json.object()
                .put("application", scope.application())
                .put("verdict", verdict.verdict().name())
                .put("reason", verdict.reason());
        ArrayNode canaries = json.putArray("canaries");
        ArrayNode baseline = json.putArray("baseline");
        sides.byScope().getOrDefault(scope, new TreeMap<>()).forEach((id, side) -> {
            if (side == ComparisonSide.CANARY && canaries.size() < 100) canaries.add(id);
            if (side == ComparisonSide.BASELINE && baseline.size() < 100) baseline.add(id);
        });
        ArrayNode tiles = json.putArray("guards");
        for (GuardVerdict each : verdict.tiles()) {
            ObjectNode tile = tiles.addObject()
                    .put("guard", each.guard())
                    .put("verdict", each.verdict().name())
                    .put("points", each.points())
                    .put("reason", each.reason());
            number(tile, "change", each.change());
            number(tile, "lower", each.lower());
            number(tile, "upper", each.upper());
            number(tile, "evidence", each.evidence());
            guards.stream()
                    .filter(guard -> guard.guard().name().equals(each.guard()))
                    .findFirst()
                    .ifPresent(guard -> describe(tile, scope, guard));
        }
        return json;
    }

    private void describe(ObjectNode tile, SignalScope scope, GuardSpec spec) {
        tile.put("margin", spec.guard().margin());
        StageAssessment.Metric metric = charts.describe(scope, spec);
        if (metric != null) tile.putPOJO("metric", metric);
    }

    private static void number(ObjectNode tile, String name, double value) {
        if (Double.isFinite(value)) tile.put(name, value);
    }

    private Bytes evidence(
            RolloutRecord record, Judgement judgement, String reason, EvidenceCollector shown, long nowMillis) {
        ObjectNode json = Json.object()
                .put("step", record.step())
                .put("stage", stage + 1)
                .put("judgement", judgement.name())
                .put("reason", shown.annotate(reason))
                .put("at", Instant.ofEpochMilli(nowMillis).toString())
                .put("changed", Instant.ofEpochMilli(changedAtMillis).toString());
        ArrayNode applications = json.putArray("applications");
        shown.applications().forEach(applications::add);
        return Json.write(json);
    }
}
