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
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.MeterFilterReply;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import io.micrometer.core.instrument.distribution.pause.PauseDetector;
import io.micrometer.core.instrument.noop.NoopTimer;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An additional Micrometer registry that reports its meters to the server. Timers are sent as histograms, counters as
 * counters and all other meters as gauges, under the names of Micrometer's Prometheus registry.
 *
 * <p>The totals of requests survive every limit: a timer that the application's limits deny, or that comes after the first {@value
 * #REQUEST_TIMERS_MAX}, is reported under the overflow route. The other meters get {@value #MEASUREMENTS_MAX} measurements per report, and
 * the metrics with the most series are dropped first.
 */
public final class SignalMeterRegistry extends SimpleMeterRegistry implements SignalSource {
    private static final System.Logger LOG = System.getLogger(SignalMeterRegistry.class.getName());
    private static final int REQUEST_TIMERS_MAX = 500;
    private static final int MEASUREMENTS_MAX = 2_000;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Map<Meter.Id, SpreadTimer> overflow = new ConcurrentHashMap<>();
    // From the denial of an id until its timer is created.
    private final Set<Meter.Id> denied = ConcurrentHashMap.newKeySet();
    private final AtomicInteger requestTimers = new AtomicInteger();
    private final AtomicBoolean warned = new AtomicBoolean();
    private final Config filters = new Config() {
        @Override
        public synchronized Config meterFilter(MeterFilter filter) {
            return super.meterFilter(MeterLimits.isLimit(filter) ? new SoftLimit(filter) : filter);
        }
    };

    public SignalMeterRegistry() {
        super(SimpleConfig.DEFAULT, Clock.SYSTEM);
    }

    @Override
    public Config config() {
        return filters;
    }

    /** Asks a limit as any registry does, because all registries share its state, but lets the requests that it denies pass. */
    private final class SoftLimit implements MeterFilter {
        private final MeterFilter limit;

        SoftLimit(MeterFilter limit) {
            this.limit = limit;
        }

        @Override
        public MeterFilterReply accept(Meter.Id id) {
            MeterFilterReply reply = limit.accept(id);
            if (reply != MeterFilterReply.DENY || !RequestMeters.isRequest(id)) return reply;
            denied.add(id);
            return MeterFilterReply.NEUTRAL;
        }

        @Override
        public @Nullable DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
            return limit.configure(id, config);
        }
    }

    @Override
    protected Timer newTimer(Meter.Id id, DistributionStatisticConfig config, PauseDetector pauses) {
        boolean isDenied = denied.remove(id);
        boolean overflows = isDenied
                || (RequestMeters.isRequest(id)
                        && (RequestMeters.isOverflow(id) || requestTimers.incrementAndGet() > REQUEST_TIMERS_MAX));
        if (!overflows) return new SpreadTimer(id, clock, config, pauses, getBaseTimeUnit(), null);
        SpreadTimer total = overflow.computeIfAbsent(
                RequestMeters.toOverflow(id),
                shared -> new SpreadTimer(shared, clock, config, pauses, getBaseTimeUnit(), null));
        if (!isDenied) return new SpreadTimer(id, clock, config, pauses, getBaseTimeUnit(), total);
        // The application may read this registry too, and must find nothing that its limit denies.
        return new NoopTimer(id) {
            @Override
            public void record(long amount, TimeUnit unit) {
                total.record(amount, unit);
            }
        };
    }

    @Override
    public void collect(Consumer<Measurement> to) {
        overflow.values().forEach(each -> collect(each, to));
        Map<String, List<Meter>> others = new TreeMap<>();
        forEachMeter(meter -> {
            if (meter instanceof SpreadTimer timer && timer.overflows()) return;
            if (RequestMeters.isRequest(meter.getId()) && meter instanceof Timer) collect(meter, to);
            else
                others.computeIfAbsent(meter.getId().getName(), none -> new ArrayList<>())
                        .add(meter);
        });
        collectWithinLimit(others.values(), to);
    }

    /** Begins with the metrics that have the fewest series, such as those of the pools that policies tune. */
    private void collectWithinLimit(Collection<List<Meter>> metrics, Consumer<Measurement> to) {
        List<Meter> meters = metrics.stream()
                .sorted(Comparator.comparingInt(List::size))
                .flatMap(List::stream)
                .toList();
        List<Measurement> found = new ArrayList<>();
        for (Meter meter : meters) {
            if (found.size() >= MEASUREMENTS_MAX) {
                if (!warned.getAndSet(true))
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "Series of " + meter.getId().getName()
                                    + " and of larger metrics are not reported to Attune: the limit is "
                                    + MEASUREMENTS_MAX + " measurements");
                break;
            }
            try {
                collect(meter, found::add);
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, meter.getId().getName() + ": the meter failed", e);
            }
        }
        found.forEach(to);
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
