package dev.attune.e2e.model;

import dev.attune.autopilot.tuning.engine.PolicySignals;
import dev.attune.autopilot.tuning.engine.TuningHost;
import dev.attune.autopilot.tuning.engine.TuningServices;
import dev.attune.autopilot.tuning.service.OverrideService;
import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.health.work.TrafficLog;
import dev.attune.services.write.publish.PublishService;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Runs the real tuning engine with one threshold policy, on a metric that the test sets. */
final class SteppedPolicy implements PolicySignals {
    static final String TEXT = """
            kind: TuningPolicy
            metadata: {name: pool, app: shop}
            spec:
              mode: auto
              file: app.yaml
              key: pool
              steps: {when: 'avg(load, 30s) > 0.5', for: 0s, set: %s}
              return: {for: 0s}
            """.formatted(Key.TUNED);

    private static final MemberId NODE = new MemberId("n1");
    private static final List<String> REPORTERS = List.of("shop-1", "shop-2");
    // One to end a pin, one to verify the previous change, one to notice the condition, and one to act.
    private static final int TICKS = 4;

    private final SignalStore metrics = new SignalStore("shop", SignalLimits.DEFAULT);
    private final AtomicLong millis;
    private final TuningHost host;
    final OverrideService overrides;

    @SuppressWarnings("NullAway") // Only pauses need the queries.
    SteppedPolicy(AtomicLong millis, PublishService publisher, Function<PolicySignals, TuningServices> services) {
        this.millis = millis;
        this.overrides = new OverrideService(services.apply(this), null, publisher);
        this.host = new TuningHost(
                services.apply(this),
                () -> new LogStatus(
                        NODE, LogStatus.Role.LEADER, Optional.of(NODE), 1, 1, 1, 1, 1, Membership.voters(NODE)));
    }

    /** Lets an hour pass, and then runs the policy under this load. */
    void run(double load, Runnable afterTick) {
        millis.addAndGet(Duration.ofHours(1).toMillis());
        for (int tick = 0; tick < TICKS; tick++) {
            for (int sample = 0; sample < 7; sample++) {
                long now = millis.addAndGet(10_000);
                for (String id : REPORTERS)
                    metrics.offer("shop", new Sample.Gauge(SeriesId.of("load", id), now, load), now);
            }
            host.runIteration();
            afterTick.run();
        }
    }

    @Override
    public void want(String environment, String application, List<Selector> selectors) {
        metrics.want(selectors, List.of());
    }

    @Override
    public long sinceMillis() {
        return 0;
    }

    @Override
    public <T> Optional<T> readTraffic(
            String environment, String application, Function<TrafficLog, Optional<T>> reader) {
        return Optional.empty();
    }

    @Override
    public <T> T ask(String environment, String application, Question<T> question) {
        return question.answer(metrics, ConnectedInstances.of(REPORTERS));
    }
}
