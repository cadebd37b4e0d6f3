package dev.attune.e2e.shop;

import dev.attune.harness.rest.RestClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Sends requests at random times, whatever the response time. Thread-safe. */
final class ShopLoad implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Map<Integer, String> settings = new ConcurrentHashMap<>();
    private final List<Integer> ports;
    private final Thread sender;
    private volatile Demand demand = new Demand("idle", 2, 0.05);
    private volatile int brokenInstances;

    /**
     * One kind of load.
     *
     * @param rate requests per second and instance
     * @param querySeconds the mean duration of a query; each varies by up to half of it
     */
    record Demand(String name, double rate, double querySeconds) {}

    ShopLoad(List<Integer> ports) {
        this.ports = List.copyOf(ports);
        sender = new Thread(() -> run(new SplittableRandom(1)), "shop-load");
        sender.setDaemon(true);
        sender.start();
    }

    /** Changes the load. */
    void begin(Demand next) {
        demand = next;
    }

    /** Makes the requests of the first instance fail while it has recommendations enabled. */
    void breakRecommender(boolean down) {
        brokenInstances = down ? 1 : 0;
    }

    /** Makes the requests of every instance fail while it has recommendations enabled. */
    void breakRecommenderEverywhere() {
        brokenInstances = ports.size();
    }

    /** Returns whether the latest response of every instance shows a setting, such as {@code debug=true}. */
    boolean allShow(String setting) {
        return ports.stream()
                .allMatch(port ->
                        List.of(settings.getOrDefault(port, "").split(" ")).contains(setting));
    }

    private void run(SplittableRandom random) {
        long due = System.nanoTime();
        for (int turn = 0; !Thread.currentThread().isInterrupted(); turn = (turn + 1) % ports.size()) {
            Demand current = demand;
            due += (long) (random.nextExponential() * 1e9 / (current.rate * ports.size()));
            LockSupport.parkNanos(due - System.nanoTime());
            send(turn, current.querySeconds * random.nextDouble(0.5, 1.5));
        }
    }

    private void send(int instance, double seconds) {
        int port = ports.get(instance);
        String path = "/order?seconds=" + seconds + "&recommenderDown=" + (instance < brokenInstances);
        RestClient.ofPort(port)
                .withTimeout(TIMEOUT)
                .sendAsync("GET", path, "")
                .whenComplete((response, failure) -> settings.put(port, failure == null ? response.body() : ""));
    }

    @Override
    public void close() {
        sender.interrupt();
    }
}
