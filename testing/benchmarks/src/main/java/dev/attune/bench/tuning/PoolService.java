package dev.attune.bench.tuning;

import dev.attune.client.AttuneClient;
import dev.attune.model.config.InstanceSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;

/** Two instances on a database of their own. Any thread may send requests; one thread calls the other methods. */
final class PoolService implements AutoCloseable {
    /** The default {@code maxWait} of the preset. */
    static final double WAIT_SECONDS_MAX = 0.05;

    private static final int INSTANCES = 2;
    private static final long GOOD_NANOS_MAX = 3_000_000_000L;

    /**
     * Like a suggested policy, it leaves a fifth of the database's connections to other clients. The hourly limit is the only default
     * that does not follow the metric step.
     */
    private static final String POLICY = """
            kind: TuningPolicy
            metadata: {name: pool, app: shop}
            spec: {preset: connection-pool, mode: auto, envelope: [2, 40], total: 50, limits: {perHour: %s}}
            """;

    private final ShopDatabase database;
    private final List<PoolInstance> instances = new ArrayList<>();
    private final List<AttuneClient> clients = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<LoadPhase, LongAdder> good = new ConcurrentHashMap<>();

    PoolService(ShopDatabase database, int size) {
        this.database = database;
        for (int i = 0; i < INSTANCES; i++) instances.add(new PoolInstance(database, size));
    }

    /** Hands the size over to a policy, in an environment that is named after the database. */
    void tune(TuningNode node) throws IOException, InterruptedException {
        node.put(database.role(), TuningNode.FILE, PoolInstance.SIZE_KEY + ": " + size() + "\n");
        for (PoolInstance each : instances) {
            AttuneClient client = node.connect(node.endpoint());
            clients.add(client);
            each.subscribe(
                    client.config(InstanceSpec.of("i" + clients.size(), database.role(), TuningNode.APPLICATION)));
        }
        node.put(database.role(), "pool.policy", POLICY.formatted(Math.round(6 * node.compression())));
    }

    /** Starts a request. Services that get the same numbers run the same query on the same instance. */
    void send(LoadPhase phase, long sequence, double querySeconds) {
        PoolInstance instance = instances.get((int) (sequence % INSTANCES));
        long startNanos = System.nanoTime();
        threads.execute(() -> {
            if (instance.query(querySeconds, phase.capacity()) && System.nanoTime() - startNanos <= GOOD_NANOS_MAX)
                good.computeIfAbsent(phase, first -> new LongAdder()).increment();
        });
    }

    /** Returns how many of the requests that were sent in a phase succeeded in time. */
    double countGood(LoadPhase phase) {
        return good.getOrDefault(phase, new LongAdder()).sum();
    }

    /** Returns the mean wait for a connection since the last call. */
    double takeWaitSeconds() {
        double nanos = instances.stream()
                .mapToLong(each -> each.waitNanos.sumThenReset())
                .sum();
        return nanos
                / 1e9
                / instances.stream()
                        .mapToLong(each -> each.waits.sumThenReset())
                        .sum();
    }

    int size() {
        return instances.get(0).size();
    }

    ShopDatabase database() {
        return database;
    }

    @Override
    public void close() {
        clients.forEach(AttuneClient::close);
        instances.forEach(PoolInstance::close);
        threads.shutdown();
    }
}
