package dev.attune.tuning.policy;

import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalQuery;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures how much of a tuned size an instance really uses: by the gauge of the starter's adapter for the key, or else by the goal's
 * {@code proxy}. Immutable.
 */
public final class SizeUsage {
    private static final int WINDOW_STEPS = 3;

    /** Windows end up to two steps in the past. */
    private static final int LAG_STEPS = 2;

    private static final List<Adapter> ADAPTERS = List.of(
            new Adapter("spring.task.execution.pool.coresize", "executor", "adapter_executor_completed_total"),
            new Adapter("spring.task.scheduling.pool.size", "scheduler", ""),
            new Adapter("server.tomcat.threads.max", "tomcat", "adapter_tomcat_requests_total"),
            new Adapter("server.jetty.threads.max", "jetty", ""),
            new Adapter(".hikari.maximumpoolsize", "hikari", "hikaricp_connections_usage_seconds"),
            new Adapter(".druid.maxactive", "druid", ""));

    /** @param counter the metric of the completed work; empty for none */
    private record Adapter(String keyEnd, String name, String counter) {
        Selector active() {
            return Selector.of("adapter_" + name + "_active");
        }
    }

    private final TuningPolicy policy;
    private final @Nullable Adapter adapter;
    private final @Nullable Expression proxy;
    private final @Nullable Expression throughput;

    public SizeUsage(TuningPolicy policy, String key) {
        String name = key.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
        this.policy = policy;
        this.adapter = ADAPTERS.stream()
                .filter(each -> name.endsWith(each.keyEnd()))
                .findFirst()
                .orElse(null);
        this.proxy = policy.method() instanceof Method.ByGoal goal ? goal.proxy() : null;
        this.throughput = policy.method() instanceof Method.ByGoal goal ? goal.throughput() : null;
    }

    /** Returns whether any metric may show the usage. */
    public boolean isMeasured() {
        return adapter != null || proxy != null;
    }

    /** Returns the series that this reads besides those of the policy. */
    public List<Selector> selectors() {
        if (adapter == null) return List.of();
        return Stream.concat(Stream.of(adapter.active()), findCounter().stream())
                .toList();
    }

    private Optional<Selector> findCounter() {
        return adapter == null || adapter.counter().isEmpty()
                ? Optional.empty()
                : Optional.of(Selector.of(adapter.counter()));
    }

    /** Returns the time until the measurements contain only data from after a change. */
    public long settleMillis() {
        return windowMillis() + policy.rhythm().steps().times(LAG_STEPS);
    }

    /** Returns the longest window of the measurements. */
    public long windowMillis() {
        long window = policy.rhythm().steps().times(WINDOW_STEPS);
        if (proxy != null) window = Math.max(window, proxy.longestWindowMillis());
        return throughput == null ? window : Math.max(window, throughput.longestWindowMillis());
    }

    /**
     * Returns the usage of one instance; NaN if it is unknown.
     *
     * @param highest the highest value that the key has had; a proxy above it measures something else, such as another pool
     */
    public double measure(SignalQuery instance, Facts facts, double highest) {
        // The minimum is above a size only if it is so for every pool of the instance.
        double active = adapter == null
                ? Double.NaN
                : instance.min(adapter.active(), windowMillis()).value();
        if (!Double.isNaN(active) || proxy == null) return active;
        double used = proxy.evaluate(instance, facts).value();
        return used <= highest ? used : Double.NaN;
    }

    /** Returns the tasks per second that one instance completes; NaN if that is unknown. */
    double measureRate(SignalQuery instance, Facts facts) {
        if (throughput != null) return throughput.evaluate(instance, facts).value();
        return countCompleted(instance, facts) * 1_000 / windowMillis();
    }

    /** Returns the name of the starter's adapter for the key; empty if there is none. */
    String adapterName() {
        return adapter == null ? "" : adapter.name();
    }

    /** Returns how much work one instance has completed in a window; NaN if it is unknown. */
    public double countCompleted(SignalQuery instance, Facts facts) {
        if (throughput != null)
            return throughput.evaluate(instance, facts).value() * throughput.longestWindowMillis() / 1_000;
        return findCounter()
                .map(counter -> instance.increase(counter, windowMillis()).value())
                .orElse(Double.NaN);
    }
}
