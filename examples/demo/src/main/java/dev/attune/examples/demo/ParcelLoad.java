package dev.attune.examples.demo;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Brings parcels to every instance at a given rate, whether the earlier ones are packed or not. */
final class ParcelLoad implements AutoCloseable {
    private static final long BEAT_MILLIS = 10;

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();
    private final ScheduledExecutorService beat = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "demo-parcels");
        thread.setDaemon(true);
        return thread;
    });
    private final List<HttpRequest> requests;
    // On a slow machine, unanswered requests would use up the file descriptors.
    private final Semaphore openRequests = new Semaphore(200);

    private volatile double perSecond;
    // Beat's thread only.
    private double owed;
    private long lastNanos = System.nanoTime();

    private ParcelLoad(List<Integer> ports) {
        requests = ports.stream()
                .map(port -> HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/parcels"))
                        .timeout(Duration.ofSeconds(10))
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build())
                .toList();
    }

    static ParcelLoad start(List<Integer> ports, double perSecond) {
        ParcelLoad load = new ParcelLoad(ports);
        load.perSecond = perSecond;
        load.beat.scheduleAtFixedRate(load::bring, 0, BEAT_MILLIS, TimeUnit.MILLISECONDS);
        return load;
    }

    /** To each instance. */
    void rate(double now) {
        perSecond = now;
    }

    private void bring() {
        long now = System.nanoTime();
        owed += (now - lastNanos) / 1e9 * perSecond;
        lastNanos = now;
        for (; owed >= 1; owed--) requests.forEach(this::send);
    }

    private void send(HttpRequest request) {
        if (!openRequests.tryAcquire()) return;
        http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .whenComplete((response, failure) -> openRequests.release());
    }

    @Override
    public void close() {
        beat.shutdownNow();
    }
}
