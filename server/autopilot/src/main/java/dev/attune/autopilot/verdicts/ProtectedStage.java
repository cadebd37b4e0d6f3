package dev.attune.autopilot.verdicts;

import dev.attune.api.rollouts.StageAssessment;
import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.LeaderSurvey;
import dev.attune.autopilot.signals.LeaderTraffic;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Excerpts;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.health.canary.CanaryEffect;
import dev.attune.health.canary.CanaryJudge;
import dev.attune.health.canary.CanaryJudge.Decision;
import dev.attune.health.canary.CanaryRule;
import dev.attune.health.canary.RepairJudge;
import dev.attune.health.guards.StageReview;
import dev.attune.health.work.Period;
import dev.attune.health.work.TrafficLog;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.TargetPlacement;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.Steps;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Combines the {@link CanaryJudge}s of the applications that one protected write affects. Not thread-safe. */
final class ProtectedStage {
    private static final int REPLACEMENTS_MAX = 2;
    private static final int EARLY_PART_OF_STEP = 3;

    private final LeaderTraffic traffic;
    private final LeaderSignalStore signals;
    private final TestedGuards teamGuards;
    private final Map<SignalScope, CanaryJudge> judges = new HashMap<>();
    // The steps of the rollout in which a canary was found idle.
    private final Set<Long> idleSteps = new TreeSet<>();
    private long startMillis = Long.MAX_VALUE;
    // The reason of the rollback if the latest failure proves harm.
    private String stop = "";
    // Whether the effect of that failure may be intended.
    private boolean mayBeIntended;
    private StageAssessment.@Nullable Blame blame;

    ProtectedStage(LeaderSignalStore signals) {
        this.signals = signals;
        this.traffic = new LeaderTraffic(signals);
        this.teamGuards = new TestedGuards(traffic);
    }

    /** Adds the guards that a team has given its environment. */
    void guardWith(DeliveryDefaults settings) {
        teamGuards.use(settings);
    }

    /**
     * Returns the verdict on a test.
     *
     * @param reviews what the guards say about each application that has a canary
     * @param gaps why the metrics of some applications cannot be read
     * @param changedMillis when the present canaries got the release
     */
    VerdictRecord decide(
            Rollout rollout,
            ComparisonGroups sides,
            Map<SignalScope, StageReview> reviews,
            Map<SignalScope, String> gaps,
            long changedMillis,
            long nowMillis) {
        RolloutRecord record = rollout.record();
        blame = null;
        if (reviews.isEmpty()) return verdict(record, Judgement.WAITING, "no instance has the release yet");
        Steps steps = traffic.steps();
        // The time in the queue does not count, nor that of a restart or of an earlier test.
        boolean beganLate = record.plan().restarts().isRequested() || record.isSecondTest() || !idleSteps.isEmpty();
        startMillis =
                Math.min(startMillis, beganLate ? changedMillis : record.times().phaseMillis());
        // A canary that replaces a stopped one late still gets a whole stage.
        boolean overdue = nowMillis
                >= Math.max(
                        startMillis + steps.times(CanaryRule.DEADLINE_STEPS),
                        changedMillis + steps.times(CanaryRule.STAGE_STEPS));
        boolean hasHistory = traffic.sinceMillis() <= nowMillis - steps.times(LeaderSurvey.HISTORY_STEPS);
        boolean mayReplace = record.kind() == RolloutKind.PROTECTED_WRITE && idleSteps.size() < REPLACEMENTS_MAX;
        SortedMap<SignalScope, Decision> decisions = new TreeMap<>();
        reviews.forEach((scope, review) -> {
            if (gaps.containsKey(scope) && !review.stage().verdict().rollsBack()) {
                // Only metrics that can never be read do not stop a first test.
                Judgement end = record.isSecondTest() || !isRefused(scope) ? Judgement.UNTESTED : Judgement.NOT_JUDGED;
                decisions.put(
                        scope,
                        new Decision(
                                overdue ? end : Judgement.WAITING,
                                review.stage().reason()));
                return;
            }
            var stage = new CanaryJudge.Stage(
                    sides.list(scope, ComparisonSide.CANARY), steps.at(changedMillis), hasHistory, overdue, mayReplace);
            decisions.put(scope, ask(record, scope, nowMillis, (judge, log) -> judge.decide(review, log, stage)));
        });
        decisions.replaceAll((scope, rest) ->
                teamGuards.decide(record, scope, sides.list(scope, ComparisonSide.CANARY), rest, overdue, nowMillis));
        SignalScope worst = findWorst(decisions);
        Set<String> canaries = sides.list(worst, ComparisonSide.CANARY);
        VerdictRecord verdict = combine(rollout, decisions, worst, canaries);
        if (!verdict.judgement().fails()) return verdict;
        // Only the time of the test shows whether its effect may be intended.
        stop = verdict.reason();
        mayBeIntended = mayBeIntended(worst, canaries, steps.at(changedMillis), nowMillis);
        blame = new StageAssessment.Blame(worst.application(), mayBeIntended);
        return verdict;
    }

    private boolean isRefused(SignalScope scope) {
        return signals.imports()
                .readCoverage(scope)
                .filter(each -> !each.outage().isEmpty() && !each.isDown())
                .isPresent();
    }

    private boolean mayBeIntended(SignalScope scope, Set<String> canaries, long changedStep, long nowMillis) {
        return read(
                scope,
                nowMillis,
                log -> CanaryEffect.mayBeIntended(
                        Period.sum(log.readSince(changedStep + 1)),
                        canaries,
                        log.readReference(log.step()).stepSeconds()));
    }

    /** Returns the verdict on the test of a write in an incident. The guards have no say, because they need minutes and a baseline that works. */
    VerdictRecord decideShortTest(RolloutRecord record, ComparisonGroups sides, long changedMillis, long nowMillis) {
        blame = null;
        // The step of a value that arrived in its first moments counts, or the test would end just before its second
        // step.
        long step = traffic.steps().at(changedMillis - traffic.steps().millis() / EARLY_PART_OF_STEP);
        SortedMap<SignalScope, Decision> decisions = new TreeMap<>();
        for (SignalScope scope : sides.byScope().keySet()) {
            Set<String> canaries = sides.list(scope, ComparisonSide.CANARY);
            if (!canaries.isEmpty())
                decisions.put(scope, read(scope, nowMillis, log -> RepairJudge.decide(log, canaries, step)));
        }
        if (decisions.isEmpty()) return verdict(record, Judgement.WAITING, "the release: no instance is connected");
        SignalScope worst = findWorst(decisions);
        Decision decision = Objects.requireNonNull(decisions.get(worst));
        if (!decision.result().fails())
            return verdict(record, decision.result(), worst.application() + ": " + decision.reason());
        Set<String> canaries = sides.list(worst, ComparisonSide.CANARY);
        blame = new StageAssessment.Blame(worst.application(), mayBeIntended(worst, canaries, step, nowMillis));
        return verdict(record, Judgement.DOUBT, "on " + nameCanary(worst, canaries) + ": " + decision.reason());
    }

    private static String nameCanary(SignalScope scope, Set<String> canaries) {
        return "the canary " + scope.application() + "/" + String.join(", ", canaries);
    }

    /** Returns whom the latest verdict blames; empty unless it fails a test or gives up. */
    Optional<StageAssessment.Blame> findBlame() {
        return Optional.ofNullable(blame);
    }

    /** Returns the verdict on a write whose value is withdrawn. */
    VerdictRecord awaitRecovery(Rollout rollout, ComparisonGroups sides, long withdrawnMillis, long nowMillis) {
        RolloutRecord record = rollout.record();
        blame = null;
        startMillis = Long.MAX_VALUE;
        long step = traffic.steps().at(withdrawnMillis);
        SortedMap<SignalScope, Decision> decisions = new TreeMap<>();
        for (SignalScope scope : sides.byScope().keySet()) {
            List<String> tested = listWatched(rollout, scope);
            decisions.put(scope, ask(record, scope, nowMillis, (judge, log) -> judge.awaitRecovery(log, step, tested)));
        }
        decisions.replaceAll((scope, rest) -> teamGuards.awaitRecovery(record, scope, rest, step, nowMillis));
        if (decisions.isEmpty()) return verdict(record, Judgement.WAITING, "no instance is connected");
        return combine(rollout, decisions, findWorst(decisions), Set.of());
    }

    /** Returns the former canaries that are connected, and the instances that may have replaced others. */
    private static List<String> listWatched(Rollout rollout, SignalScope scope) {
        return rollout.targets().entrySet().stream()
                .filter(each -> each.getKey().application().equals(scope.application())
                        && !each.getValue().progress().dropped()
                        && !each.getValue().progress().placement().isOriginal()
                        && each.getValue().progress().placement().place() != TargetPlacement.LAST)
                .map(each -> each.getKey().id())
                .toList();
    }

    private <T> T ask(
            RolloutRecord record, SignalScope scope, long nowMillis, BiFunction<CanaryJudge, TrafficLog, T> question) {
        long step = traffic.steps().at(Math.min(nowMillis, record.times().phaseMillis()));
        return read(
                scope,
                nowMillis,
                log -> question.apply(judges.computeIfAbsent(scope, none -> new CanaryJudge(log, step)), log));
    }

    private <T> T read(SignalScope scope, long nowMillis, Function<TrafficLog, T> reader) {
        return traffic.read(new InstanceScope(scope.environment(), scope.application()), nowMillis, reader);
    }

    private static SignalScope findWorst(SortedMap<SignalScope, Decision> decisions) {
        return decisions.entrySet().stream()
                .max(Comparator.comparing(each -> each.getValue().result()))
                .orElseThrow()
                .getKey();
    }

    private VerdictRecord combine(
            Rollout rollout, Map<SignalScope, Decision> decisions, SignalScope worst, Set<String> canaries) {
        RolloutRecord record = rollout.record();
        Decision decision = decisions.getOrDefault(worst, new Decision(Judgement.WAITING, ""));
        String canary = nameCanary(worst, canaries);
        if (decision.result() == Judgement.FAILED || decision.result() == Judgement.UNTESTED)
            blame = new StageAssessment.Blame(
                    worst.application(), decision.result() == Judgement.FAILED && mayBeIntended);
        if (decision.result() == Judgement.IDLE) idleSteps.add(record.step());
        String detail = switch (decision.result()) {
            case PASSED -> "no guard found a problem";
            case NOT_JUDGED -> describeGaps(decisions);
            case WELL -> rollout.describeFleet();
            case WAITING, HELD, VANISHING, DOUBTFUL -> decision.reason();
            case IDLE -> canary + " " + decision.reason();
            case UNTESTED -> {
                if (!record.isWithdrawn() && !record.isSecondTest())
                    yield worst.application() + " cannot be judged at present: "
                            + Excerpts.truncate(decision.reason(), RolloutRecord.REASON_MAX / 4);
                String why = record.isWithdrawn()
                        ? worst.application() + " did not get well without the value"
                        : "its second test left a doubt on " + canary;
                if (!decision.reason().isEmpty()) why += ": " + decision.reason();
                yield Excerpts.truncate(why, RolloutRecord.REASON_MAX / 4) + ". That may have another cause";
            }
            case DOUBT -> "on " + canary + ": " + decision.reason();
            case FAILED -> stop;
        };
        return verdict(record, decision.result(), detail);
    }

    private static String describeGaps(Map<SignalScope, Decision> decisions) {
        return decisions.entrySet().stream()
                .filter(each -> each.getValue().result() == Judgement.NOT_JUDGED)
                .map(each ->
                        each.getKey().application() + ": " + each.getValue().reason())
                .collect(Collectors.joining("; " + VerdictRecord.describe(Judgement.NOT_JUDGED, "")));
    }

    private static VerdictRecord verdict(RolloutRecord record, Judgement judgement, String reason) {
        return new VerdictRecord(record.step(), judgement, 0, reason);
    }
}
