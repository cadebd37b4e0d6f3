package dev.attune.spring.adapter.support;

import dev.attune.model.signal.Measurement;
import java.util.Map;
import java.util.function.Consumer;

/** Reports the metrics of one component. The names start with {@code adapter_}, so they differ from Micrometer's. */
public final class AdapterMetrics {
    private final Consumer<Measurement> sink;
    private final String prefix;
    private final Map<String, String> labels;

    /** Creates a reporter for the metrics {@code adapter_<component>_*}. */
    public AdapterMetrics(Consumer<Measurement> sink, String component, Map<String, String> labels) {
        this.sink = sink;
        this.prefix = "adapter_" + component + "_";
        this.labels = labels;
    }

    /** Reports a gauge and returns this reporter. */
    public AdapterMetrics reportGauge(String name, double value) {
        sink.accept(Measurement.now(prefix + name, labels, Measurement.Gauge.of(value)));
        return this;
    }

    /** Reports the capacity of a pool's queue, unless it is {@link Integer#MAX_VALUE}, and returns this reporter. */
    public AdapterMetrics reportQueueCapacity(int capacity) {
        return capacity == Integer.MAX_VALUE ? this : reportGauge("queue_capacity", capacity);
    }

    /** Reports a counter and returns this reporter. */
    public AdapterMetrics reportCounter(String name, double value) {
        sink.accept(Measurement.now(prefix + name + "_total", labels, Measurement.Counter.of(value)));
        return this;
    }
}
