package dev.attune.autopilot.verdicts;

import dev.attune.api.rollouts.StageAssessment;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.LeaderTraffic;
import dev.attune.autopilot.signals.QueryTimeout;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.health.guards.CanaryCondition;
import dev.attune.health.guards.GuardSampler;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.StageAnalysis;
import dev.attune.health.guards.StageReadings.Change;
import dev.attune.health.guards.StageReview;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.health.verdict.StageEvidence.NewError;
import dev.attune.health.verdict.StageVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.http.Json;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Monitors the stages of one guarded rollout. Not thread-safe. */
final class StageWatch {
    /** Error templates are ignored until logs have been counted for this long, because at first all of them are new. */
    private static final int WARM_STEPS = 6;

    /** The minimum number of steps for a stage to pass, however short the stage is configured to be. */
    private static final int PASS_STEPS_MIN = 6;

    /** Within this time of a deployment, its effect cannot be distinguished from that of the release. */
    private static final long DEPLOYMENT_MARGIN_MILLIS = 600_000;

    private static final int WARNINGS_MAX = 20;
    private static final int RESUMPTIONS_MAX = 2;
    private static final Comparator<StageReview> SEVERITY = Comparator.comparing(
                    (StageReview each) -> each.stage().verdict().rollsBack())
            .thenComparing(StageReview::concern)
            .thenComparing(each -> each.stage().verdict());

    private final LeaderSignalStore signals;
    private final List<GuardSpec> guards;
    private final RolloutTimes times;
    private final ProtectedStage protection;
    private final FleetHistories histories;
    private final List<CodedWarning> warnings = new ArrayList<>();
    // The applications whose verdict in this check is inconclusive because their query has timed out.
    private final Set<SignalScope> unevaluated = new HashSet<>();
    private final GuardCharts charts = new GuardCharts();
    private final Map<String, Double> earlier = new HashMap<>();
    private final Map<String, Double> inStage = new HashMap<>();
    private SortedMap<SignalScope, SortedMap<String, ComparisonSide>> compared = new TreeMap<>();
    // Why the metrics of an application cannot be read from Prometheus.
    private final Map<SignalScope, String> gaps = new HashMap<>();
    private int resumptions;
    private String owner = "";
    private boolean protects;
    private boolean retests;
    private long rollout;
    private long retryMillis;
    private String timeoutReason = "";
    private int stage = -1;
    private long bound;
    private long heldStep;
    private long begunMillis;
    private long calmMillis;
    private long changedAtMillis = -1;
    private long checkedStep = Long.MIN_VALUE;

    StageWatch(LeaderSignalStore signals, List<GuardSpec> guards, RolloutTimes times) {
        this.signals = signals;
        this.guards = List.copyOf(guards);
        this.times = times;
        this.histories = new FleetHistories(new LeaderTraffic(signals));
        this.protection = new ProtectedStage(signals);
    }

    /**
     * The result of a check.
     *
     * @param evidence the data behind the verdict, as JSON
     */
    record Finding(VerdictRecord verdict, Bytes evidence) {}

    /** Judges the stage like that of a protected write, whichever rollout it belongs to. */
    void protect(DeliveryDefaults settings) {
        protects = true;
        protection.guardWith(settings);
    }

    /** Notes the last verdict of an earlier leader. */
    void takeOver(VerdictRecord last) {
        if (last.judgement() == Judgement.HELD) heldStep = last.step();
    }

    /** Evaluates the stage. Returns empty while canaries have yet to respond, or if this step was already checked. */
    Optional<Finding> check(Rollout rollout, long nowMillis) {
        RolloutRecord record = rollout.record();
        ComparisonGroups sides = ComparisonGroups.of(record, rollout.targets());
        // The bound also moves when a canary is replaced.
        if (record.at().stage() != stage || record.at().bound() != bound) begin(record, sides, nowMillis);
        // The baseline also changes within a stage, when instances are replaced.
        for (SignalScope scope : compared.keySet())
            signals.compare(scope, sides.byScope().getOrDefault(scope, new TreeMap<>()));
        if (hasHttpGuard())
            sides.byScope().keySet().forEach(each -> signals.imports().follow(each, nowMillis));
        if (!sides.settled()) return Optional.empty();
        if (changedAtMillis < 0) {
            calmMillis = compared.keySet().stream()
                    .mapToLong(times::calmFromMillis)
                    .max()
                    .orElse(0);
            long delayMillis = compared.keySet().stream()
                    .mapToLong(signals.imports()::readDelayMillis)
                    .max()
                    .orElse(0);
            changedAtMillis = delayMillis + (record.isShortTest() ? nowMillis : Math.max(nowMillis, calmMillis));
        }
        long step = signals.steps().at(nowMillis);
        if (step == checkedStep) return Optional.empty();
        checkedStep = step;
        if (hasHttpGuard()) findGaps(sides, nowMillis);
        charts.moveTo(record.step());
        Strategy.Progressive progressive = (Strategy.Progressive) record.plan().strategy();
        long minimum = progressive.stages().get(stage).minimumMillis();
        if (!record.isWithdrawn() && !record.isShortTest())
            return Optional.of(judge(rollout, sides, minimum, nowMillis));
        VerdictRecord verdict = record.isShortTest()
                ? protection.decideShortTest(record, sides, changedAtMillis, nowMillis)
                : protection.awaitRecovery(rollout, sides, changedAtMillis, nowMillis);
        return Optional.of(new Finding(verdict, evidence(verdict, new EvidenceCollector(), nowMillis)));
    }

    /** Missing metrics must not look like a canary that hangs, so the comparison starts again after a gap. A protected write cannot wait for ever. */
    private void findGaps(ComparisonGroups sides, long nowMillis) {
        boolean hadGap = !gaps.isEmpty();
        gaps.clear();
        long sinceMillis = protects && resumptions >= RESUMPTIONS_MAX ? changedAtMillis : nowMillis;
        for (SignalScope scope : sides.byScope().keySet())
            signals.imports().findGap(scope, sinceMillis, nowMillis).ifPresent(reason -> gaps.put(scope, reason));
        if (!hadGap || !gaps.isEmpty()) return;
        changedAtMillis = Math.max(changedAtMillis, nowMillis);
        resumptions++;
    }

    private Finding judge(Rollout current, ComparisonGroups sides, long minimumMillis, long nowMillis) {
        RolloutRecord record = current.record();
        warnings.clear();
        unevaluated.clear();
        Map<SignalScope, StageReview> reviews = new TreeMap<>();
        EvidenceCollector shown = new EvidenceCollector();
        for (SignalScope scope : sides.byScope().keySet()) {
            if (sides.count(scope, ComparisonSide.CANARY) == 0) {
                if (sides.count(scope, ComparisonSide.OTHER) == 0)
                    warnings.add(WarningCode.NOT_CHECKED.with("The guards did not judge " + scope + " in stage "
                            + (stage + 1) + ", because it had no canary."));
                continue;
            }
            StageReview one = requireHistory(evaluate(sides, scope, minimumMillis, nowMillis), scope, record.step());
            shown.add(one.stage().verdict(), json(scope, sides, one));
            reviews.put(scope, one);
        }
        if (protects) {
            VerdictRecord decided = protection.decide(current, sides, reviews, gaps, changedAtMillis, nowMillis);
            return new Finding(decided, evidence(decided, shown, nowMillis));
        }
        Optional<SignalScope> worstScope = reviews.keySet().stream()
                .max(Comparator.comparing(reviews::get, SEVERITY).thenComparing(unevaluated::contains));
        StageReview review = worstScope
                .map(reviews::get)
                .orElse(StageReview.of(
                        new StageVerdict(Verdict.INCONCLUSIVE, "nobody has the release in this stage", List.of())));
        StageVerdict worst = review.stage();
        boolean isStale = changedAtMillis > nowMillis && worst.verdict() == Verdict.INCONCLUSIVE;
        boolean isUnevaluated =
                !isStale && worstScope.filter(unevaluated::contains).isPresent();
        if (isStale)
            worst = new StageVerdict(
                    worst.verdict(),
                    calmMillis > nowMillis
                            ? "the metrics still show the release that was stopped or undone"
                            : "the samples of this stage have not reached Prometheus yet",
                    worst.tiles());
        Judgement judgement = judgement(worst.verdict());
        String reason = judgement == Judgement.WAITING && !isUnevaluated
                ? worst.verdict().name().toLowerCase(Locale.ROOT) + ": " + mentionProbes(worst.reason())
                : worst.reason();
        VerdictRecord measured = new VerdictRecord(record.step(), judgement, score(worst), reason);
        VerdictRecord verdict = judgement == Judgement.WAITING && review.concern() != Judgement.WAITING
                ? new VerdictRecord(record.step(), review.concern(), score(worst), worst.reason())
                : measured;
        return new Finding(verdict, evidence(measured, shown, nowMillis));
    }

    /** Without the traffic from before the rollout, harm to both groups is invisible, and so is a recovery from it. */
    private StageReview requireHistory(StageReview review, SignalScope scope, long step) {
        if (review.stage().verdict() != Verdict.OK || !hasHttpGuard() || histories.isKnown(scope)) return review;
        if (step == heldStep)
            return new StageReview(
                    review.stage()
                            .atLeast(
                                    Verdict.INCONCLUSIVE,
                                    "the stage was waiting for a recovery, and the new leader lacks the metrics to recognize one"),
                    Judgement.DOUBTFUL,
                    review.charts());
        warnings.add(WarningCode.NOT_CHECKED.with("No requests of " + scope
                + " are known from before the rollout, so harm to both groups would go unnoticed."));
        return review;
    }

    /** A worker that serves only probes seems to have requests. */
    private String mentionProbes(String reason) {
        return hasHttpGuard() && reason.endsWith("not enough data")
                ? reason + ", and health probes do not count"
                : reason;
    }

    private boolean hasHttpGuard() {
        return guards.stream()
                .anyMatch(each -> each instanceof GuardSpec.Http && each.guard().critical());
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
        // Another test of a protected write starts afresh, and compares with the time before the first.
        retests |= record.isWithdrawn();
        // Otherwise the evidence of a counting guard carries over to the next stage.
        earlier.putAll(inStage);
        if (retests) earlier.clear();
        inStage.clear();
        if (stage < 0 || !retests) begunMillis = Math.min(record.times().phaseMillis(), nowMillis);
        stage = record.at().stage();
        histories.noteStage(begunMillis);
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
            signals.watchErrors(scope, owner, cohorts, begunMillis);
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

    private StageReview evaluate(ComparisonGroups sides, SignalScope scope, long minimumMillis, long nowMillis) {
        SortedMap<String, ComparisonSide> all = sides.byScope().getOrDefault(scope, new TreeMap<>());
        SortedMap<String, ComparisonSide> cohorts =
                selectImported(scope, protects ? selectSameVersion(scope, all) : all);
        long elapsed = Math.max(0, nowMillis - changedAtMillis);
        StageEvaluator evaluator = new StageEvaluator(
                StageEvaluator.DEFAULT.alpha(),
                Math.max(signals.steps().times(PASS_STEPS_MIN), minimumMillis),
                StageEvaluator.DEFAULT.pointsMin());
        // A protected write has nobody to ask, and a second test for what a deployment may have caused.
        String deployment = signals.deployedSince(scope, begunMillis - DEPLOYMENT_MARGIN_MILLIS)
                .filter(any -> !protects)
                .orElse("");
        boolean asked = guards.stream().anyMatch(GuardSpec.NewErrors.class::isInstance);
        List<NewError> errors = asked ? signals.newErrors(scope, owner) : List.of();
        // Usual errors are learned before the release. A baseline group also shows them afterwards.
        long learnedUntil = sides.count(scope, ComparisonSide.BASELINE) == 0 ? changedAtMillis : nowMillis;
        boolean warm =
                signals.sinceMillis(scope) <= learnedUntil - signals.steps().times(WARM_STEPS);
        StageEvidence stage =
                new StageEvidence(List.of(), sides.canaries(), warm ? errors : List.of(), elapsed, deployment);
        String gap = gaps.get(scope);
        if (gap != null) {
            StageVerdict known = evaluator.evaluate(stage);
            return StageReview.of(
                    new StageVerdict(Verdict.INCONCLUSIVE, gap, List.of()).atLeast(known.verdict(), known.reason()));
        }
        Change change = new Change(begunMillis, changedAtMillis, calmMillis);
        Disturbances others = times.findDisturbances(scope, rollout);
        CanaryCondition condition =
                histories.readCondition(scope, sides.list(scope, ComparisonSide.CANARY), changedAtMillis, nowMillis);
        boolean readsRequests = guards.stream().anyMatch(GuardSpec.Http.class::isInstance);
        StageReview review = evaluateWithBackoff(scope, nowMillis, () -> evaluator.evaluate(stage), view -> {
            StageAnalysis analysis =
                    new StageAnalysis(view.store(), withoutDeparted(cohorts, view.fleet()), change, others, nowMillis);
            StageReview found = readsRequests
                    ? analysis.review(evaluator, guards, stage, earlier, histories.read(scope, analysis), condition)
                    : StageReview.of(analysis.evaluate(evaluator, guards, stage, earlier));
            charts.record(scope, guards, new GuardSampler(analysis));
            return found;
        });
        StageVerdict verdict = review.stage();
        for (GuardVerdict tile : verdict.tiles())
            if (Double.isFinite(tile.evidence())) inStage.put(tile.guard(), tile.evidence());
        if (warm || errors.isEmpty()) return review;
        return new StageReview(
                verdict.atLeast(
                        Verdict.INCONCLUSIVE, "errors were logged, and it is not known yet which errors are usual"),
                review.concern(),
                review.charts());
    }

    /** Leaves out the baseline's instances that are not read from Prometheus, as in a large fleet, unless none is. */
    private SortedMap<String, ComparisonSide> selectImported(
            SignalScope scope, SortedMap<String, ComparisonSide> cohorts) {
        SortedMap<String, ComparisonSide> read = new TreeMap<>(cohorts);
        signals.imports()
                .readCoverage(scope)
                .ifPresent(coverage -> read.entrySet()
                        .removeIf(each -> each.getValue() == ComparisonSide.BASELINE
                                && !coverage.matched().contains(each.getKey())));
        return read.containsValue(ComparisonSide.BASELINE) ? read : cohorts;
    }

    /** Leaves out the instances that run other code than the canaries, unless all do. */
    private SortedMap<String, ComparisonSide> selectSameVersion(
            SignalScope scope, SortedMap<String, ComparisonSide> cohorts) {
        Map<String, String> versions = signals.listVersions(scope);
        Set<String> tested = cohorts.entrySet().stream()
                .filter(each -> each.getValue() == ComparisonSide.CANARY)
                .map(each -> versions.getOrDefault(each.getKey(), ""))
                .collect(Collectors.toSet());
        SortedMap<String, ComparisonSide> same = new TreeMap<>(cohorts);
        same.keySet().removeIf(each -> !tested.contains(versions.getOrDefault(each, "")));
        return same.containsValue(ComparisonSide.BASELINE) ? same : cohorts;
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
    private StageReview evaluateWithBackoff(
            SignalScope scope,
            long nowMillis,
            Supplier<StageVerdict> withoutMetrics,
            Function<LeaderSignalStore.View, StageReview> withMetrics) {
        try {
            if (nowMillis >= retryMillis) return signals.ask(scope, nowMillis, withMetrics);
        } catch (AttuneException e) {
            if (!QueryTimeout.needsBackoff(e)) throw e;
            retryMillis = nowMillis + QueryTimeout.BACKOFF_MILLIS;
            timeoutReason = StoredReasons.UNEVALUATED + QueryTimeout.describeForGuards(e);
        }
        StageVerdict known = withoutMetrics.get();
        if (known.verdict().compareTo(Verdict.INCONCLUSIVE) <= 0) unevaluated.add(scope);
        return StageReview.of(new StageVerdict(Verdict.INCONCLUSIVE, timeoutReason, List.of())
                .atLeast(known.verdict(), known.reason()));
    }

    private static Judgement judgement(Verdict verdict) {
        if (verdict.rollsBack()) return Judgement.FAILED;
        return verdict == Verdict.OK ? Judgement.PASSED : Judgement.WAITING;
    }

    /** Returns the strongest evidence of a regression among the guards. */
    private static double score(StageVerdict verdict) {
        double score = 0;
        for (GuardVerdict each : verdict.tiles())
            if (Double.isFinite(each.evidence())) score = Math.max(score, each.evidence());
        return score;
    }

    private ObjectNode json(SignalScope scope, ComparisonGroups sides, StageReview review) {
        StageVerdict verdict = review.stage();
        ObjectNode json = Json.object()
                .put("application", scope.application())
                .put("verdict", verdict.verdict().name())
                .put("reason", verdict.reason());
        if (gaps.containsKey(scope)) json.put("gap", gaps.get(scope));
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
                    .ifPresent(guard -> describe(tile, scope, guard, review));
        }
        return json;
    }

    private void describe(ObjectNode tile, SignalScope scope, GuardSpec spec, StageReview review) {
        tile.put("margin", spec.guard().margin());
        StageReview.Chart deciding = review.charts().get(spec.guard().name());
        StageAssessment.Metric metric =
                deciding == null ? charts.describe(scope, spec) : GuardCharts.describe(deciding);
        if (metric != null) tile.putPOJO("metric", metric);
    }

    private static void number(ObjectNode tile, String name, double value) {
        if (Double.isFinite(value)) tile.put(name, value);
    }

    private Bytes evidence(VerdictRecord verdict, EvidenceCollector shown, long nowMillis) {
        ObjectNode json = Json.object()
                .put("step", verdict.step())
                .put("stage", stage + 1)
                .put("judgement", verdict.result())
                .put("reason", shown.annotate(verdict.reason()))
                .put("at", Instant.ofEpochMilli(nowMillis).toString())
                .put("changed", Instant.ofEpochMilli(changedAtMillis).toString());
        ArrayNode applications = json.putArray("applications");
        shown.applications().forEach(applications::add);
        protection.findBlame().ifPresent(blame -> json.putPOJO("blame", blame));
        if (verdict.judgement().passes() && !warnings.isEmpty())
            json.putPOJO("codedWarnings", warnings.stream().limit(WARNINGS_MAX).toList());
        return Json.write(json);
    }
}
