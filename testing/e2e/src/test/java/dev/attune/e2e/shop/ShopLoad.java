package dev.attune.e2e.shop;

import dev.attune.harness.rest.RestClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Sends requests at random times, whatever the response time. Latency counts from the planned start. Thread-safe. */
final class ShopLoad implements AutoCloseable {
    /** A good response has the status 200 and takes at most this much longer than its query should. */
    private static final double DELAY_SECONDS_MAX = 1;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Map<Integer, String> settings = new ConcurrentHashMap<>();
    private final List<Integer> ports;
    private final Thread sender;
    private volatile Period period = new Period(new Demand("idle", 2, 0.05));
    private volatile boolean recommenderDown;

    /**
     * One kind of load.
     *
     * @param rate requests per second and instance
     * @param querySeconds the mean duration of a query; each varies by up to half of it
     */
    record Demand(String name, double rate, double querySeconds) {}

    /** The results of the requests that were sent in a period of time. */
    static final class Period {
        private final Demand demand;
        private final AtomicLong ended = new AtomicLong();
        private final AtomicLong good = new AtomicLong();

        private Period(Demand demand) {
            this.demand = demand;
        }

        double goodShare() {
            return (double) good.get() / ended.get();
        }
    }

    ShopLoad(List<Integer> ports, long seed) {
        this.ports = List.copyOf(ports);
        sender = new Thread(() -> run(new SplittableRandom(seed)), "shop-load");
        sender.setDaemon(true);
        sender.start();
    }

    /** Changes the load and starts a new period. */
    Period begin(Demand demand) {
        Period next = new Period(demand);
        period = next;
        return next;
    }

    /** Makes the requests of the first instance fail while it has recommendations enabled. */
    void breakRecommender(boolean down) {
        recommenderDown = down;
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
            Period current = period;
            due += (long) (random.nextExponential() * 1e9 / (current.demand.rate * ports.size()));
            LockSupport.parkNanos(due - System.nanoTime());
            send(current, turn, current.demand.querySeconds * random.nextDouble(0.5, 1.5), due);
        }
    }

    private void send(Period current, int instance, double seconds, long dueNanos) {
        int port = ports.get(instance);
        String path = "/order?seconds=" + seconds + "&recommenderDown=" + (recommenderDown && instance == 0);
        RestClient.ofPort(port).withTimeout(TIMEOUT).sendAsync("GET", path, "").whenComplete((response, failure) -> {
            current.ended.incrementAndGet();
            settings.put(port, failure == null ? response.body() : "");
            double delay = (System.nanoTime() - dueNanos) / 1e9 - seconds;
            if (failure == null && response.statusCode() == 200 && delay <= DELAY_SECONDS_MAX)
                current.good.incrementAndGet();
        });
    }

    @Override
    public void close() {
        sender.interrupt();
    }
}
