package dev.attune.examples.demo;

import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Orders from one instance without pause, over HTTP, and counts what cannot be priced. */
final class OrderLoad implements AutoCloseable {
    private static final long PAUSE_MILLIS = 50;

    private final RestClient service;
    private final Thread thread;
    private final AtomicLong orders = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile boolean ended;
    private volatile boolean deliveries;

    /** How many orders were made, and how many of them could not be priced. */
    record Progress(long orders, long failures) {}

    private OrderLoad(String id, int port) {
        service = RestClient.of("127.0.0.1:" + port).withTimeout(Duration.ofSeconds(10));
        thread = new Thread(this::run, "demo-load-" + id);
        thread.setDaemon(true);
    }

    static OrderLoad start(String id, int port) {
        OrderLoad load = new OrderLoad(id, port);
        load.thread.start();
        return load;
    }

    private void run() {
        try {
            while (!ended) {
                boolean priced = isPriced();
                if (ended) return;
                orders.incrementAndGet();
                // The demonstration is about this number: it has to stay 0 whatever happens to the centre.
                if (!priced) failures.incrementAndGet();
                if (deliveries) requestDelivery();
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isPriced() throws InterruptedException {
        try {
            HttpResponse<String> answer = service.send("POST", "/orders?items=3&price=19.90", "");
            return answer.statusCode() == 200 && answer.body().matches("[0-9.]+ [A-Z]{3}");
        } catch (IOException e) {
            return false;
        }
    }

    /** Also requests a delivery price after each order. The key {@code carrier.failing} makes those requests fail. */
    void includeDeliveries() {
        deliveries = true;
    }

    private void requestDelivery() throws InterruptedException {
        try {
            service.send("GET", "/delivery?postcode=10115", "");
        } catch (IOException ignored) {
            // The instance is restarting. Only its own metrics count these requests.
        }
    }

    Progress progress() {
        return new Progress(orders.get(), failures.get());
    }

    @Override
    public void close() {
        ended = true;
        thread.interrupt();
    }
}
