package dev.attune.bench;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.harness.load.SpringMeters;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.signal.Measurement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * SDK instances of the applications {@code app0}, {@code app1} and so on, which report the metrics of a Spring service. Requests fail while
 * an instance's key {@code edition} starts with "broken".
 */
final class SpringFleet implements AutoCloseable {
    private static final int INSTANCES_PER_CLIENT = 25;

    private final List<AttuneClient> clients = new ArrayList<>();
    private final Map<String, Config> firstInstances = new ConcurrentHashMap<>();
    private final Set<String> starved = ConcurrentHashMap.newKeySet();

    void start(AttuneClient.Builder connection, int applications, int instancesEach) {
        connection.snapshotDirectory(null).startTimeout(Duration.ofMinutes(2));
        for (int i = 0; i < applications * instancesEach; i++) {
            if (i % INSTANCES_PER_CLIENT == 0) clients.add(connection.build());
            start(clients.get(clients.size() - 1), "app" + i % applications, i);
        }
    }

    private void start(AttuneClient client, String application, int number) {
        Config config = client.config(InstanceSpec.of("i" + number, LaunchedCluster.ENVIRONMENT, application));
        firstInstances.putIfAbsent(application, config);
        SpringMeters meters = new SpringMeters(number);
        config.signals().source(to -> {
            int size = config.getInt(SpringMeters.POOL_KEY, 4);
            boolean broken = config.getString("edition", "").startsWith("broken");
            meters.report(broken, size, starved.contains(application) ? 2 * size : 0, new SdkReport(config, to));
        });
    }

    int readPoolSize(String application) {
        return Objects.requireNonNull(firstInstances.get(application)).getInt(SpringMeters.POOL_KEY, 4);
    }

    /** Sets whether the application's threads wait for connections, whatever the size of its pool. */
    void setStarved(String application, boolean waiting) {
        if (waiting) starved.add(application);
        else starved.remove(application);
    }

    @Override
    public void close() {
        clients.forEach(AttuneClient::close);
    }

    private record SdkReport(Config config, Consumer<Measurement> to) implements SpringMeters.Report {
        @Override
        public void gauge(String name, SortedMap<String, String> labels, double value) {
            to.accept(new Measurement(name, labels, 0, Measurement.Gauge.of(value)));
        }

        @Override
        public void counter(String name, SortedMap<String, String> labels, double total) {
            to.accept(new Measurement(name, labels, 0, Measurement.Counter.of(total)));
        }

        @Override
        public void histogram(String name, SortedMap<String, String> labels, double[] values, double[] counts) {
            to.accept(new Measurement(name, labels, 0, Measurement.Histogram.of(values, counts, false)));
        }

        @Override
        public void log(String level, String text) {
            config.signals().log(level, text);
        }
    }
}
