package dev.attune.autopilot.tuning.service;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.autopilot.tuning.engine.TuningServices;
import dev.attune.autopilot.tuning.state.AppView;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.policies.KeyEffectCheck;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.SignalQuery;
import dev.attune.tuning.backtest.Backtest;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.Decider;
import dev.attune.tuning.policy.Method;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.List;

/**
 * Backtests policies on recorded metrics. Works only on the leader, which stores the metrics.
 * Any other node fails with {@code NOT_LEADER}. The methods block.
 */
public final class BacktestService {

    private final TuningServices services;
    private final PolicyTexts texts;

    public BacktestService(TuningServices services, PolicyTexts texts) {
        this.services = services;
        this.texts = texts;
    }

    /** The backtest result of one policy, with warnings about what may keep it from working. */
    public record Tried(String policy, Backtest.Report report, List<String> warnings) {}

    /** Backtests the tuning policies of a text over the last {@code sinceMillis} milliseconds. */
    public List<Tried> backtest(Principal caller, Coordinate place, String text, long sinceMillis) {
        // The result reveals the metrics, and every value that a condition can read.
        caller.requireReadable(place.environment(), place.application(), List.of());
        requireSignals();
        List<TuningPolicy> policies = texts.read(place, text).stream()
                .filter(TuningPolicy.class::isInstance)
                .map(TuningPolicy.class::cast)
                .toList();
        // Prometheus also has the metrics of other applications, so reading this one is not enough.
        if (policies.stream().anyMatch(BacktestService::usesPromQl))
            caller.require(List.of(Verb.RELEASE), place.environment(), place.application(), "");
        List<Tried> tried = new ArrayList<>();

        for (TuningPolicy each : policies) {
            Backtest.Report report = one(place, each, sinceMillis);
            Tried result = new Tried(each.metadata().name(), report, findWarnings(place, each));
            tried.add(result);
        }
        return tried;
    }

    private List<String> findWarnings(Coordinate place, TuningPolicy policy) {
        AppView view = AppView.read(
                services.reads(), services.instances(), place.environment(), place.application(), ReadLevel.STALE);
        TargetFile file = TargetFile.read(
                services.cachedPolicies(),
                view,
                new Coordinate(
                        place.environment(),
                        place.application(),
                        place.cluster(),
                        policy.action().file()));
        List<String> typeChanges = findTypeChanges(policy, file);
        return services.signals().ask(place.environment(), place.application(), (store, fleet) -> {
            List<String> warnings = new ArrayList<>(typeChanges);
            if (fleet.size() == 0) return warnings;
            warnings.addAll(
                    policy.findUnsentMetrics(store.metricNames(services.clock().millis())));
            warnings.addAll(KeyEffectCheck.findUnconfirmed(policy, view.instances()));
            return warnings;
        });
    }

    private static List<String> findTypeChanges(TuningPolicy policy, TargetFile file) {
        String key = policy.keys().get(0);
        if (!(policy.method() instanceof Method.ByThreshold threshold)
                || file.setting(key).filter(Setting::isNumber).isEmpty()) return List.of();
        return threshold.controller().steps().stream()
                .map(step -> step.set())
                .filter(value -> !value.isNumber() && !value.text().isEmpty())
                .map(value -> key + " is a number, but the policy sets it to " + value.text())
                .toList();
    }

    private static boolean usesPromQl(TuningPolicy policy) {
        return policy.expressions().stream().anyMatch(each -> Expression.calls(each.text(), "promql"));
    }

    private Backtest.Report one(Coordinate place, TuningPolicy spec, long sinceMillis) {
        PolicyId id = new PolicyId(
                place.environment(), place.application(), spec.metadata().name());
        LoadedPolicy policy = new LoadedPolicy(id, spec, place, 1, "0".repeat(64));
        long now = services.clock().millis();
        AppView view = AppView.read(
                services.reads(), services.instances(), place.environment(), place.application(), ReadLevel.STALE);
        TargetFile file = TargetFile.read(services.cachedPolicies(), view, policy.target());
        Decider decider = policy.decider();
        Setting start = file.setting(policy.key()).orElseThrow(() -> absent(policy));
        Facts facts = file.facts(now, Long.MIN_VALUE);
        Backtest.Span span = new Backtest.Span(Math.max(0, now - sinceMillis), now);
        return services.signals()
                .ask(
                        place.environment(),
                        place.application(),
                        (store, fleet) -> Backtest.run(
                                spec,
                                decider,
                                new SignalQuery(store, fleet, spec.rhythm().quality(), now),
                                value -> facts.with(policy.key(), value.number()),
                                start,
                                span));
    }

    private static AttuneException absent(LoadedPolicy policy) {
        return new AttuneException(
                ErrorCode.NOT_FOUND, "There is no key " + policy.key() + " in " + policy.target() + ".");
    }

    private void requireSignals() {
        if (services.signals().sinceMillis() == Long.MAX_VALUE)
            throw new AttuneException(ErrorCode.NOT_LEADER, "This node keeps no signals (expected: ask the leader).");
    }
}
