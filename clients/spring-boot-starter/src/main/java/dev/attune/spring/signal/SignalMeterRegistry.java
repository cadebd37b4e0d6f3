package dev.attune.spring.signal;

import dev.attune.client.signal.SignalSource;
import dev.attune.model.signal.Measurement;
import dev.attune.model.signal.MetricNames;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.LongTaskTimer;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import io.micrometer.core.instrument.distribution.pause.PauseDetector;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An additional Micrometer registry that reports its meters to the server. Timers are sent as histograms, counters as
 * counters and all other meters as gauges, under the names of Micrometer's Prometheus registry. A report holds at most
 * {@value #MEASUREMENTS_MAX} measurements; the rest are dropped.
 */
public final class SignalMeterRegistry extends SimpleMeterRegistry implements SignalSource {
    private static final int MEASUREMENTS_MAX = 2_000;
    private static final double NANOS_PER_SECOND = 1e9;

    public SignalMeterRegistry() {
        super(SimpleConfig.DEFAULT, Clock.SYSTEM);
    }

    @Override
    protected Timer newTimer(Meter.Id id, DistributionStatisticConfig config, PauseDetector pauses) {
        return new SpreadTimer(id, clock, config, pauses, getBaseTimeUnit());
    }

    @Override
    public void collect(Consumer<Measurement> to) {
        int[] left = {MEASUREMENTS_MAX};
        Consumer<Measurement> bounded = each -> {
            if (left[0]-- > 0) to.accept(each);
        };
        forEachMeter(meter -> collect(meter, bounded));
    }

    private static void collect(Meter meter, Consumer<Measurement> to) {
        Meter.Id id = meter.getId();
        if (meter instanceof SpreadTimer timer) {
            tell(to, id, MeterNames.time(id), "", timer.take());
            times(to, id, (double) timer.count(), timer.totalTime(TimeUnit.SECONDS));
            tell(to, id, MeterNames.time(id), "_max", Measurement.Gauge.of(timer.max(TimeUnit.SECONDS)));
        } else if (meter instanceof Counter counter) {
            tell(to, id, MeterNames.counter(id), "", Measurement.Counter.of(counter.count()));
        } else if (meter instanceof FunctionCounter counter) {
            tell(to, id, MeterNames.counter(id), "", Measurement.Counter.of(counter.count()));
        } else if (meter instanceof FunctionTimer timer) {
            times(to, id, timer.count(), timer.totalTime(TimeUnit.SECONDS));
        } else if (meter instanceof DistributionSummary summary) {
            tell(to, id, MeterNames.level(id), "_count", Measurement.Counter.of((double) summary.count()));
            tell(to, id, MeterNames.level(id), "_sum", Measurement.Counter.of(summary.totalAmount()));
            tell(to, id, MeterNames.level(id), "_max", Measurement.Gauge.of(summary.max()));
        } else if (meter instanceof LongTaskTimer timer) {
            tell(to, id, Set.of(MetricNames.metric(id.getName(), "", false)), "_active", active(timer));
            tell(to, id, MeterNames.time(id), "_count", active(timer));
            tell(to, id, MeterNames.time(id), "_sum", Measurement.Gauge.of(timer.duration(TimeUnit.SECONDS)));
            tell(to, id, MeterNames.time(id), "_max", Measurement.Gauge.of(timer.max(TimeUnit.SECONDS)));
        } else if (meter instanceof TimeGauge gauge) {
            double seconds = gauge.value(TimeUnit.NANOSECONDS) / NANOS_PER_SECOND;
            tell(to, id, MeterNames.time(id), "", Measurement.Gauge.of(seconds));
        } else if (meter instanceof Gauge gauge) {
            tell(to, id, MeterNames.level(id), "", Measurement.Gauge.of(gauge.value()));
        }
    }

    private static void times(Consumer<Measurement> to, Meter.Id id, double count, double seconds) {
        tell(to, id, MeterNames.time(id), "_count", Measurement.Counter.of(count));
        tell(to, id, MeterNames.time(id), "_sum", Measurement.Counter.of(seconds));
    }

    private static Measurement.Value active(LongTaskTimer timer) {
        return Measurement.Gauge.of(timer.activeTasks());
    }

    private static void tell(
            Consumer<Measurement> to, Meter.Id id, Set<String> names, String suffix, Measurement.Value value) {
        // A gauge whose object is gone has no value.
        if (value instanceof Measurement.Gauge level && !Double.isFinite(level.value())) return;
        SortedMap<String, String> labels = new TreeMap<>();
        for (Tag each : id.getTags()) {
            String label = MetricNames.label(each.getKey());
            // These labels are reserved: the server sets them to the instance and to its side of a comparison.
            boolean ours = label.equals("instance") || label.equals("cohort");
            labels.put(ours ? "exported_" + label : label, each.getValue());
        }
        for (String name : names) to.accept(new Measurement(name + suffix, labels, 0, value));
    }
}
