package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.http.metrics.MetricsText;
import dev.attune.tuning.control.Setting;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The metrics of the policies that this node runs. Only the leader reports series of single policies. Thread-safe. */
public final class TuningMetrics {
    private final Map<String, Long> decisions = new TreeMap<>();
    private final Map<PolicyId, OfPolicy> policies = new TreeMap<>();
    private long reverts;

    private static final class OfPolicy {
        final Map<String, Long> decisions = new TreeMap<>();
        long reverts;
        boolean stopped;
        boolean goalLost;
        long noDataSeconds;
        double value = Double.NaN;
    }

    synchronized void decided(PolicyId id, DecisionEntry.Said said) {
        String code = (said.code().isEmpty() ? said.outcome() : said.code()).toLowerCase(Locale.ROOT);
        decisions.merge(code, 1L, Long::sum);
        of(id).decisions.merge(code, 1L, Long::sum);
    }

    synchronized void reverted(PolicyId id) {
        reverts++;
        of(id).reverts++;
    }

    /** Updates the gauges from the states of all running policies, and drops the series of other policies. */
    synchronized void observe(Map<PolicyId, PolicyState> states, long nowMillis) {
        policies.keySet().retainAll(states.keySet());
        states.forEach((id, state) -> {
            OfPolicy policy = of(id);
            long since = state.health().noDataSinceMillis();
            policy.value = toNumber(state.expected());
            policy.stopped = !state.tripped().isEmpty();
            policy.goalLost = state.health().goalLost();
            policy.noDataSeconds = since == 0 ? 0 : Math.max(0, nowMillis - since) / 1_000;
        });
    }

    /** Returns NaN for a text that is neither a number nor a switch. */
    private static double toNumber(String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true", "on" -> 1;
            case "false", "off" -> 0;
            default -> Setting.of(value).number();
        };
    }

    private OfPolicy of(PolicyId id) {
        return policies.computeIfAbsent(id, none -> new OfPolicy());
    }

    /** Returns how many changes of policies this node undid. */
    public synchronized long reverts() {
        return reverts;
    }

    /** Writes all metrics. */
    public synchronized void writeTo(MetricsText out) {
        out.counter("attune_tuning_reverts_total", "Changes of policies that this node undid", reverts);
        var all = out.family(
                "attune_tuning_decisions_total",
                "counter",
                "Decisions of policies by this node, by outcome or refusal");
        decisions.forEach((code, count) -> all.sample(MetricsText.label("code", code), count));
        var each = out.family(
                "attune_tuning_policy_decisions_total", "counter", "Decisions of one policy, by outcome or refusal");
        policies.forEach((id, policy) -> policy.decisions.forEach(
                (code, count) -> each.sample(labels(id) + "," + MetricsText.label("code", code), count)));
        write(
                out.family("attune_tuning_policy_reverts_total", "counter", "Changes of one policy that were undone"),
                policy -> policy.reverts);
        write(
                out.family("attune_tuning_policy_tripped", "gauge", "1 while a safety check has stopped the policy"),
                policy -> policy.stopped ? 1 : 0);
        write(
                out.family("attune_tuning_policy_goal_lost", "gauge", "1 while the policy cannot hold its goal"),
                policy -> policy.goalLost ? 1 : 0);
        write(
                out.family(
                        "attune_tuning_policy_no_data_seconds", "gauge", "Time for which the policy has had no data"),
                policy -> policy.noDataSeconds);
        var values = out.family("attune_tuning_policy_value", "gauge", "The value of the key that the policy tunes");
        policies.forEach((id, policy) -> {
            if (Double.isFinite(policy.value)) values.sampleDecimal(labels(id), policy.value);
        });
    }

    private void write(MetricsText.Family family, ToLongFunction<OfPolicy> value) {
        policies.forEach((id, policy) -> family.sample(labels(id), value.applyAsLong(policy)));
    }

    /** Names are validated and need no escaping. */
    private static String labels(PolicyId id) {
        return String.join(
                ",",
                MetricsText.label("environment", id.environment()),
                MetricsText.label("application", id.application()),
                MetricsText.label("policy", id.name()));
    }
}
