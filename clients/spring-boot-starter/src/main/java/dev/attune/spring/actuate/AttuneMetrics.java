package dev.attune.spring.actuate;

import dev.attune.client.config.Config;
import dev.attune.model.config.KeyStatus;
import dev.attune.spring.live.AttuneReleaseEvent;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.ApplicationListener;

/**
 * {@code attune.connected}, {@code attune.stale} (seconds), {@code attune.updates.applied},
 * {@code attune.updates.rejected} by application, {@code attune.release} by application and file, {@code attune.keys}
 * by application and status.
 */
public final class AttuneMetrics implements MeterBinder, ApplicationListener<AttuneReleaseEvent> {
    private final AttuneStatus status;
    private final List<MultiGauge> releases = new CopyOnWriteArrayList<>();

    public AttuneMetrics(AttuneStatus status) {
        this.status = status;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("attune.connected", status, each -> each.isConnected() ? 1 : 0)
                .description("Whether a node of Attune answers: 1 or 0")
                .register(registry);
        status.subscriptions().forEach((name, config) -> {
            Gauge.builder("attune.stale", config, each -> AttuneStatus.staleSeconds(List.of(each)))
                    .description("For how long the configuration may have been out of date")
                    .baseUnit("seconds")
                    .tag("application", name)
                    .register(registry);
            counter(registry, "attune.updates.applied", name, config);
            counter(registry, "attune.updates.rejected", name, config);
            for (KeyStatus.Effect effect : KeyStatus.Effect.values())
                Gauge.builder("attune.keys", config, each -> countKeys(each, effect))
                        .description("The number of changed keys with this status")
                        .tags("application", name, "status", effect.label())
                        .register(registry);
        });
        releases.add(MultiGauge.builder("attune.release")
                .description("The release that the application uses")
                .register(registry));
        refresh();
    }

    private static long countKeys(Config config, KeyStatus.Effect effect) {
        return config.keyStatuses().stream()
                .filter(each -> each.effect() == effect)
                .count();
    }

    private static void counter(MeterRegistry registry, String meter, String name, Config config) {
        boolean applied = meter.endsWith("applied");
        FunctionCounter.builder(meter, config, each -> applied ? each.appliedCount() : each.vetoedCount())
                .tag("application", name)
                .register(registry);
    }

    @Override
    public void onApplicationEvent(AttuneReleaseEvent event) {
        refresh();
    }

    private void refresh() {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        status.subscriptions()
                .forEach((name, config) -> status.activeFiles(name)
                        .forEach(file -> rows.add(
                                MultiGauge.Row.of(Tags.of("application", name, "file", file.file()), file.release()))));
        releases.forEach(each -> each.register(rows, true));
    }
}
