package dev.attune.bench;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigClient;
import dev.attune.client.config.Layers;
import dev.attune.client.session.Session;
import dev.attune.client.session.SessionOptions;
import dev.attune.client.session.WebSocketConnector;
import dev.attune.harness.process.FileTrees;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.SessionProtocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Opens and closes sessions of the SDK, as programs do that start, read their configuration and end, and tells what the
 * node needs after each twentieth: what it keeps of sessions that are gone shows as memory, open files or time.
 *
 * <pre>SessionChurn [SESSIONS] [AT-ONCE] [MINUTES] [RELEASES]</pre>
 *
 * <p>{@code SessionChurn 100000 16 60 17280} runs for an hour, with about five releases per second.
 *
 * <p>With minutes, the sessions are spread over them, and so are releases of the file that they read. History, releases
 * and audit records are then kept for a short time only, so that what grows is not what was asked to be kept.
 *
 * <p>The node is a process of its own, started for this. All sessions share one JDK HTTP client and one ticking thread,
 * as no real process would open so many.
 */
public final class SessionChurn implements AutoCloseable {
    private static final long TICK_MILLIS = 5;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int PARTS = 20;
    private static final int RELEASES_KEPT = 1_000;
    // Enough to fill a node's caches of the newest log entries and revisions, which are bounded.
    private static final int RELEASES_BEFORE = 8_000;
    // Only every fourth full collection leaves no gaps in the heap.
    private static final int COLLECTIONS = 4;
    private static final double MIB = 1 << 20;

    private final ContenderCluster cluster;
    private final ProcessStats node;
    private final RestClient api;
    private final URI endpoint;
    private final WebSocketConnector connector;
    private final SecureRandom random = new SecureRandom();
    private final Set<Session> open = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService listeners = Executors.newSingleThreadExecutor();
    private final ScheduledExecutorService publisher = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService programs;
    private final AtomicInteger releases = new AtomicInteger();
    private int next;
    private long restNanos;

    /**
     * What one part of the sessions cost.
     *
     * @param sessions so far, as are the releases
     * @param heapMebibytes of the node, after a collection
     * @param descriptors files and sockets that the node has open when the sessions are closed
     * @param medianMillis from the start of a session until the program has its configuration
     */
    record Part(
            int sessions,
            int releases,
            double residentMebibytes,
            double heapMebibytes,
            double diskMebibytes,
            int descriptors,
            double medianMillis,
            double p99Millis) {
        static final String HEAD = "sessions  releases  resident MiB  heap MiB  disk MiB  open files  p50 ms  p99 ms";

        String row() {
            return String.format(
                    Locale.ROOT,
                    "%8d %9d %13.1f %9.1f %9.1f %11d %7.1f %7.1f",
                    sessions,
                    releases,
                    residentMebibytes,
                    heapMebibytes,
                    diskMebibytes,
                    descriptors,
                    medianMillis,
                    p99Millis);
        }
    }

    private SessionChurn(ContenderCluster cluster, String token, int atOnce) throws IOException, InterruptedException {
        this.cluster = cluster;
        this.node = cluster.nodes().get(0);
        String address = cluster.endpoints().get(0);
        this.api = RestClient.of(address).withToken(token);
        this.endpoint = URI.create("ws://" + address + SessionProtocol.PATH);
        this.connector = new WebSocketConnector(token, PATIENCE, null);
        this.programs = Executors.newFixedThreadPool(atOnce);
        ticker.scheduleWithFixedDelay(() -> open.forEach(Session::tick), 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
        release();
    }

    private void release() throws IOException, InterruptedException {
        String text = "greeting: hello\nrelease: " + releases.incrementAndGet() + "\n";
        api.call("PUT", "/api/v1/envs/churn/apps/jobs/files/app.yaml", text);
        if (releases.get() % RELEASES_KEPT == 0) api.call("POST", "/api/v1/envs/churn/retention", "");
    }

    /** Spreads what is to come over so many minutes. */
    private void spread(int sessions, int minutes, int count) throws IOException, InterruptedException {
        api.call("PUT", "/api/v1/cluster/history", "{\"keepMinutes\": 1, \"keepRevisions\": 100000}");
        api.call("PUT", "/api/v1/audit/settings", "{\"keepRecords\": 1000}");
        api.call("PUT", "/api/v1/envs/churn/settings", "{\"keepReleases\": 20}");
        restNanos = TimeUnit.MINUTES.toNanos(minutes) / sessions;
        if (count == 0) return;
        for (int i = 0; i < RELEASES_BEFORE; i++) release();
        releases.set(0);
        publisher.scheduleAtFixedRate(
                () -> {
                    try {
                        release();

                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                0,
                TimeUnit.MINUTES.toNanos(minutes) / count,
                TimeUnit.NANOSECONDS);
    }

    /** Runs it and prints a table. */
    public static void main(String[] arguments) throws Exception {
        int sessions = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 100_000;
        int atOnce = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 16;
        Path work = Files.createTempDirectory("attune-churn");
        int minutes = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 0;
        int releases = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 0;
        Contender.Attune attune =
                Contender.Attune.launched("attune", Path.of(Contender.Attune.LAUNCHER), List.of(), work);
        try (SessionChurn churn = start(attune, work, atOnce)) {
            if (minutes > 0) churn.spread(sessions, minutes, releases);
            System.out.println(Part.HEAD);
            churn.run(sessions, Math.min(PARTS, sessions), part -> System.out.println(part.row()));
        } finally {
            FileTrees.delete(work);
        }
        // The JDK's client has threads that nothing ends.
        System.exit(0);
    }

    static SessionChurn start(Contender.Attune attune, Path work, int atOnce) throws IOException, InterruptedException {

        ContenderCluster cluster = ContenderCluster.start(attune, 1, work);
        try {
            return new SessionChurn(cluster, attune.token(), atOnce);
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** Opens and closes so many; fails with the first session that cannot be opened. */
    void run(int sessions, int parts, Consumer<Part> report) throws Exception {
        for (int left = parts; left > 0; left--) report.accept(measured((sessions - next) / left));
    }

    private Part measured(int count) throws Exception {
        List<Double> millis = visits(count);
        double heap = Double.MAX_VALUE;
        for (int i = 0; i < COLLECTIONS; i++) {
            node.collect();
            heap = Math.min(heap, api.metric("attune_heap_used_bytes"));
        }
        return new Part(
                next,
                releases.get(),
                node.residentBytes() / MIB,
                heap / MIB,
                cluster.diskBytes() / MIB,
                node.descriptors(),
                RoundStatistics.percentile(millis, 50),
                RoundStatistics.percentile(millis, 99));
    }

    private List<Double> visits(int count) throws Exception {
        List<Future<Double>> running = new ArrayList<>();
        long begun = System.nanoTime();
        for (int i = 0; i < count; i++) {
            long early = begun + i * restNanos - System.nanoTime();
            if (early > 0) TimeUnit.NANOSECONDS.sleep(early);
            String instance = "job-" + next++;
            running.add(programs.submit(() -> visit(instance)));
        }
        List<Double> millis = new ArrayList<>();
        for (Future<Double> each : running) millis.add(each.get());
        return millis;
    }

    /** What a short program does; gives the time until it had its configuration. */
    private double visit(String instance) {
        long begun = System.nanoTime();
        SessionOptions options = SessionOptions.of(List.of(endpoint)).withInFlightMax(4);
        ConfigClient.Host host =
                new ConfigClient.Host(listeners, listeners, null, null, Layers.NONE, Duration.ofSeconds(10));
        Session session = new Session(options, connector, System::nanoTime, random);
        open.add(session);
        try (Config config = new ConfigClient(session, host, PATIENCE, PATIENCE)
                .config(InstanceSpec.of(instance, "churn", "jobs"))) {
            double millis = (System.nanoTime() - begun) / 1e6;
            String greeting = config.getString("greeting", "");
            if (!greeting.equals("hello")) throw new IllegalStateException(instance + " got \"" + greeting + '"');
            return millis;
        } finally {
            open.remove(session);
            session.close();
        }
    }

    @Override
    public void close() {
        publisher.shutdownNow();
        programs.shutdownNow();
        ticker.shutdownNow();
        listeners.shutdownNow();
        cluster.close();
    }
}
