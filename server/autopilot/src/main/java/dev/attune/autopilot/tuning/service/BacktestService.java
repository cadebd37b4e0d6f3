package dev.attune.autopilot.tuning.service;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.autopilot.tuning.engine.TuningServices;
import dev.attune.autopilot.tuning.state.AppView;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.GainProfile;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.autopilot.tuning.state.TransactionBuilder;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.outcomes.ReleaseOutcome;
import dev.attune.services.policies.KeyEffectCheck;
import dev.attune.services.policies.PolicyTexts;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.SignalQuery;
import dev.attune.tuning.backtest.Backtest;
import dev.attune.tuning.backtest.ProfileSamples;
import dev.attune.tuning.control.Knee;
import dev.attune.tuning.control.Model;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.Decider;
import dev.attune.tuning.policy.Method;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Backtests policies on recorded metrics, and fits their models. Works only on the leader, which stores the metrics.
 * Any other node fails with {@code NOT_LEADER}. The methods block.
 */
public final class BacktestService {
    private static final int RELEASES_MAX = 200;
    private static final int INGEST_STEPS = 2;
    private static final int DELAY_MAX = 100;

    private final TuningServices services;
    private final PolicyQueryService views;
    private final PolicyTexts texts;

    public BacktestService(TuningServices services, PolicyQueryService views, PolicyTexts texts) {
        this.services = services;
        this.views = views;
        this.texts = texts;
    }

    /** The backtest result of one policy, with warnings about what may keep it from working. */
    public record Tried(String policy, Backtest.Report report, List<String> warnings) {}

    /** The result of a profile: a gain, or a knee if no gain fits. The other one is null. */
    public record Profiled(@Nullable GainProfile gain, @Nullable Knee knee) {}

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
        TuningSnapshot snapshot = TuningSnapshot.read(services.reads(), ReadLevel.STALE);
        AppView view = AppView.read(
                services.reads(), services.instances(), place.environment(), place.application(), ReadLevel.STALE);
        TargetFile file = TargetFile.read(services.cachedPolicies(), view, policy.target());
        Decider decider = decider(policy, snapshot);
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

    private static Decider decider(LoadedPolicy policy, TuningSnapshot snapshot) {
        try {
            return policy.decider(snapshot.profile(policy.id()).orElse(null));
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, String.valueOf(e.getMessage()), e);
        }
    }

    private static AttuneException absent(LoadedPolicy policy) {
        return new AttuneException(
                ErrorCode.NOT_FOUND, "There is no key " + policy.key() + " in " + policy.target() + ".");
    }

    /**
     * Fits a goal policy's model to the values that its key had while metrics were recorded.
     *
     * @param tried the periods in which some instances had a value; empty to use the file's releases
     */
    public Profiled profile(Principal caller, PolicyId id, List<ProfileSamples.Held> tried) {
        PolicyContext one = views.one(caller, Verb.RELEASE, id);
        requireSignals();
        LoadedPolicy policy = one.policy();
        if (!(policy.spec().method() instanceof Method.ByGoal goal))
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "Only policies with a goal have a profile.");
        TargetFile target = views.file(one);
        List<Model.Sample> samples = measured(policy, goal, target, held(policy, target, tried));
        return store(caller, id, analyze(caller, goal, samples, delay(policy.spec())));
    }

    private Profiled analyze(Principal caller, Method.ByGoal goal, List<Model.Sample> samples, int delayTicks) {
        try {
            Model.Profile fitted = Model.fit(samples, goal.goal().log(), delayTicks);
            return new Profiled(
                    new GainProfile(
                            DecisionEntry.Measured.of(fitted.model()),
                            services.clock().millis(),
                            caller.name(),
                            samples.size(),
                            fitted.r2(),
                            fitted.spearman()),
                    null);
        } catch (IllegalArgumentException e) {
            return new Profiled(
                    null,
                    Knee.find(samples, goal.goal())
                            .orElseThrow(() -> new AttuneException(
                                    ErrorCode.FAILED_PRECONDITION,
                                    e.getMessage()
                                            + "; set the key to a few values and leave each for some windows. A goal also works without a profile.",
                                    e)));
        }
    }

    /** Stores the gain. A knee removes an earlier gain, so that the policy searches. */
    private Profiled store(Principal caller, PolicyId id, Profiled result) {
        GainProfile gain = result.gain();
        TransactionBuilder transaction = new TransactionBuilder()
                .write(
                        gain == null
                                ? Operation.Delete.of(TuneKeys.profile(id))
                                : Operation.Put.of(TuneKeys.profile(id), gain.encode()))
                .write(services.audit()
                        .record(
                                caller.name(),
                                "tune.profile",
                                id.toString(),
                                gain == null
                                        ? "no gain"
                                        : "gain " + gain.model().gain()));
        services.reads().run(transaction.txn());
        return result;
    }

    private List<Model.Sample> measured(
            LoadedPolicy policy, Method.ByGoal goal, TargetFile target, List<ProfileSamples.Held> held) {
        long now = services.clock().millis();
        TuningPolicy spec = policy.spec();
        Facts facts = target.facts(now, Long.MIN_VALUE);
        return services.signals()
                .ask(
                        policy.id().environment(),
                        policy.id().application(),
                        (store, fleet) -> ProfileSamples.samples(
                                goal.metric(),
                                new SignalQuery(store, fleet, spec.rhythm().quality(), now),
                                facts,
                                held,
                                spec.rhythm().tickMillis()));
    }

    private List<ProfileSamples.Held> held(LoadedPolicy policy, TargetFile target, List<ProfileSamples.Held> tried) {
        if (!tried.isEmpty()) return tried;
        List<PolicyQueryService.Released> releases =
                views.released(policy.target(), policy.key(), target.release(), RELEASES_MAX);
        return held(
                releases.stream()
                        .filter(each -> each.outcome() == ReleaseOutcome.State.RELEASED)
                        .toList(),
                services.clock().millis());
    }

    private static List<ProfileSamples.Held> held(List<PolicyQueryService.Released> releases, long now) {
        List<ProfileSamples.Held> held = new ArrayList<>();
        for (int i = 0; i < releases.size(); i++) {
            PolicyQueryService.Released each = releases.get(i);
            String value = each.value();
            if (value == null || !Setting.of(value).isNumber()) continue;
            long until = i + 1 < releases.size() ? releases.get(i + 1).timeMillis() : now;
            held.add(new ProfileSamples.Held(Setting.of(value).number(), each.timeMillis(), until));
        }
        return held;
    }

    /** Returns the ticks until a change shows: the round trip to the instances, plus half of the metric's window. */
    private static int delay(TuningPolicy policy) {
        long millis = policy.rhythm().steps().times(INGEST_STEPS) + policy.warmUpMillis() / 2;
        long tick = policy.rhythm().tickMillis();
        return (int) Math.min(DELAY_MAX, (millis + tick - 1) / tick);
    }

    private void requireSignals() {
        if (services.signals().sinceMillis() == Long.MAX_VALUE)
            throw new AttuneException(ErrorCode.NOT_LEADER, "This node keeps no signals (expected: ask the leader).");
    }
}
