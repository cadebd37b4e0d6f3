package dev.attune.autopilot.tuning.api;

import static dev.attune.api.ApiValues.finiteOrNull;
import static dev.attune.api.ApiValues.positiveOrNull;
import static dev.attune.api.ApiValues.time;
import static dev.attune.api.ApiValues.timeOrNull;

import dev.attune.api.tuning.BacktestResponse;
import dev.attune.api.tuning.DecisionExplanation;
import dev.attune.api.tuning.DecisionInfo;
import dev.attune.api.tuning.DecisionList;
import dev.attune.api.tuning.DecisionResult;
import dev.attune.api.tuning.OverrideEntry;
import dev.attune.api.tuning.OverrideInfo;
import dev.attune.api.tuning.PolicyInfo;
import dev.attune.autopilot.tuning.service.BacktestService;
import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.GoalTime;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.signals.expression.Evaluation;
import dev.attune.tuning.backtest.Backtest;
import dev.attune.tuning.control.LearnedModel;
import dev.attune.tuning.control.OperatingPoint;
import dev.attune.tuning.decision.RecordedDecision;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts policies and decisions to API responses. */
final class TuneJson {
    private static final PolicyInfo.State NO_STATE =
            new PolicyInfo.State(null, null, null, null, null, null, null, null, null, null);

    private TuneJson() {}

    static PolicyInfo policy(AppPolicies app, LoadedPolicy policy, long nowMillis) {
        PolicyId id = policy.id();
        TuningPolicy spec = policy.spec();
        return new PolicyInfo(
                id.environment(),
                id.application(),
                id.name(),
                new PolicyInfo.Definition(
                        policy.version(),
                        spec.metadata().owner(),
                        word(spec.mode()),
                        method(policy),
                        policy.file().file(),
                        policy.file().cluster(),
                        spec.action().file(),
                        policy.key(),
                        word(app.strategyOf(policy))),
                new PolicyInfo.Timing(
                        spec.rhythm().tickMillis() / 1_000,
                        spec.warmUpMillis() / 1_000,
                        spec.rhythm().steps().millis()),
                spec.action()
                        .range()
                        .map(range -> new PolicyInfo.Range(range.min(), range.max(), range.step(), word(range.scale())))
                        .orElse(null),
                app.describeOff(policy, nowMillis),
                app.snapshot().pinned(id, policy.key(), nowMillis),
                problem(app, policy),
                app.snapshot().state(id).map(TuneJson::toState).orElse(NO_STATE));
    }

    /** Returns why the policy cannot be evaluated; empty if it can. */
    private static String problem(AppPolicies app, LoadedPolicy policy) {
        return app.view().present(policy.target()).isEmpty() ? "there is no file " + policy.target() : "";
    }

    private static String method(LoadedPolicy policy) {
        String name = policy.spec().method().getClass().getSimpleName();
        return name.replace("By", "").toLowerCase(Locale.ROOT);
    }

    private static PolicyInfo.State toState(PolicyState state) {
        DecisionEntry.Said last = state.last();
        PolicyState.Asked asked = state.asked();
        PolicyState.Moving moving = state.moving();
        PolicyState.Verifying verifying = state.verifying();
        GoalTime goalTime = state.health().goalTime();
        return new PolicyInfo.State(
                state.number(),
                state.expected(),
                state.lastGood(),
                state.tripped(),
                state.health().goalLost(),
                goalTime == null ? null : goalTime.share(),
                last == null ? null : new PolicyInfo.Last(state.number(), time(state.atMillis()), toResult(last)),
                asked == null
                        ? null
                        : new PolicyInfo.Waiting(
                                asked.decision(),
                                asked.from(),
                                asked.to(),
                                time(asked.untilMillis()),
                                asked.approvers()),
                moving == null
                        ? null
                        : new PolicyInfo.Moving(moving.rollout(), moving.decision(), moving.from(), moving.to()),
                verifying == null ? null : new PolicyInfo.Verifying(time(verifying.sinceMillis()), verifying.before()));
    }

    private static DecisionResult toResult(DecisionEntry.Said said) {
        return new DecisionResult(said.outcome(), said.code(), said.key(), said.from(), said.to(), said.sentence());
    }

    static DecisionInfo decision(PolicyId id, PolicyQueryService.Shown shown) {
        DecisionEntry entry = shown.entry();
        var followUps = shown.outcomes().stream()
                .map(each -> new DecisionInfo.FollowUp(
                        each.what().name(),
                        time(each.atMillis()),
                        each.by(),
                        each.sentence(),
                        positiveOrNull(each.release())))
                .toList();
        return new DecisionInfo(
                id.name(),
                entry.number(),
                time(entry.atMillis()),
                toResult(entry.said()),
                positiveOrNull(entry.made().release()),
                positiveOrNull(entry.made().rollout()),
                followUps);
    }

    static DecisionList.Entry folded(PolicyId id, PolicyQueryService.Folded folded) {
        return new DecisionList.Entry(decision(id, folded.newest()), folded.count(), time(folded.sinceMillis()));
    }

    /** Returns a decision with all its inputs. */
    static DecisionExplanation explained(PolicyId id, PolicyQueryService.Shown shown, @Nullable Boolean replays) {
        DecisionEntry entry = shown.entry();
        DecisionInfo info = decision(id, shown);
        if (RecordedDecision.isOfHillClimbing(entry.recordBytes())) return summarize(info, entry);
        RecordedDecision recorded = RecordedDecision.read(entry.recordBytes());
        return new DecisionExplanation(
                info,
                entry.term(),
                replays,
                entry.record(),
                toReasoning(recorded),
                toInputs(recorded),
                LearnedModel.of(recorded.proposal().evidence(), recorded.after().goal())
                        .map(TuneJson::toModel)
                        .orElse(null));
    }

    /** Explains a stored hill climbing decision by its sentence, which has its measurements. */
    private static DecisionExplanation summarize(DecisionInfo info, DecisionEntry entry) {
        DecisionEntry.Said said = entry.said();
        return new DecisionExplanation(
                info,
                entry.term(),
                null,
                entry.record(),
                new DecisionExplanation.Reasoning(
                        "r" + entry.source().release(),
                        "unknown",
                        said.sentence(),
                        said.to(),
                        "",
                        "",
                        1,
                        "",
                        "",
                        List.of()),
                new DecisionExplanation.Inputs(Map.of(), List.of()),
                null);
    }

    private static DecisionExplanation.Model toModel(LearnedModel model) {
        return new DecisionExplanation.Model(
                model.elasticity(), toPoints(model.curve()), toPoints(model.observations()));
    }

    private static List<DecisionExplanation.Point> toPoints(List<OperatingPoint> points) {
        return points.stream()
                .map(each ->
                        new DecisionExplanation.Point(each.value(), each.metric(), finiteOrNull(each.throughput())))
                .toList();
    }

    private static DecisionExplanation.Reasoning toReasoning(RecordedDecision recorded) {
        return new DecisionExplanation.Reasoning(
                recorded.version(),
                word(recorded.tick().mode()),
                recorded.proposal().reason(),
                recorded.proposal().to().text(),
                recorded.guards().clamped(),
                recorded.guards().detail(),
                recorded.tick().acknowledged(),
                recorded.tick().lastGood().text(),
                recorded.after().tripped(),
                recorded.guards().passed());
    }

    private static DecisionExplanation.Inputs toInputs(RecordedDecision recorded) {
        Map<String, @Nullable Object> evidence = new LinkedHashMap<>();
        recorded.proposal().evidence().forEach((name, value) -> evidence.put(name, finiteOrNull(value)));
        List<DecisionExplanation.Signal> signals = new ArrayList<>();
        recorded.tick().signals().forEach((name, value) -> signals.add(toSignal(name, value)));
        return new DecisionExplanation.Inputs(evidence, signals);
    }

    private static DecisionExplanation.Signal toSignal(String name, Evaluation evaluation) {
        var inputs = evaluation.inputs().stream()
                .map(each -> new DecisionExplanation.Reading(
                        each.question(),
                        finiteOrNull(each.reading().value()),
                        finiteOrNull(each.reading().coverage()),
                        each.reading().instances(),
                        each.reading().missing()))
                .toList();
        return new DecisionExplanation.Signal(name, finiteOrNull(evaluation.value()), evaluation.missing(), inputs);
    }

    static OverrideInfo hold(ManualOverride hold) {
        return new OverrideInfo(hold.by(), time(hold.sinceMillis()), hold.why(), timeOrNull(hold.untilMillis()));
    }

    static List<OverrideEntry> holds(Map<String, ManualOverride> holds) {
        return holds.entrySet().stream()
                .map(each -> new OverrideEntry(hold(each.getValue()), each.getKey()))
                .toList();
    }

    static BacktestResponse.Report tried(BacktestService.Tried tried) {
        Backtest.Report report = tried.report();
        var steps = report.told().stream()
                .map(each -> new BacktestResponse.Step(
                        time(each.atMillis()), each.from().text(), each.to().text(), each.reason()))
                .toList();
        return new BacktestResponse.Report(
                tried.policy(),
                report.ticks(),
                report.changes(),
                tried.warnings(),
                finiteOrNull(report.low()),
                finiteOrNull(report.high()),
                report.codes(),
                steps);
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
