package dev.attune.bench;

import dev.attune.client.session.Connector;
import dev.attune.client.session.Session;
import dev.attune.client.session.SessionAddress;
import dev.attune.client.session.SessionOptions;
import dev.attune.client.session.Stream;
import dev.attune.client.session.WebSocketConnector;
import dev.attune.harness.node.ServerCertificate;
import dev.attune.harness.node.ServerProcess;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ServerFrame;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;

/**
 * Measures releases and node restarts with instances that each have their own TLS connection to a node. Each instance is a
 * session of the SDK, with its heartbeats, timeouts, reconnection and balancing. One thread runs the timers of all sessions.
 */
final class TlsFleetLoad {
    private static final String APPLICATION = "fleet";
    private static final int NODES = 3;
    private static final int TLS_CONTEXTS = 500;
    private static final int STARTS_AT_ONCE = 8;
    private static final long TICK_MILLIS = 100;
    private static final long CREDIT_BYTES = 1 << 20;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private final LaunchedCluster cluster;
    private final RoundTable results;
    private final Queue<Subscription> subscriptions = new ConcurrentLinkedQueue<>();
    private final Semaphore starts = new Semaphore(STARTS_AT_ONCE);
    private final AtomicLong dials = new AtomicLong();
    private final AtomicLong timeouts = new AtomicLong();
    private volatile long incompleteNanos;
    private int value;

    TlsFleetLoad(LaunchedCluster cluster, RoundTable results) {
        this.cluster = cluster;
        this.results = results;
    }

    /** Measures releases and a rolling restart of three nodes. */
    void run(int instances, Duration limit) throws Exception {
        ExecutorService runner = Executors.newSingleThreadExecutor();
        try {
            // An overloaded machine may never get all instances connected.
            runner.submit(() -> measure(instances, limit)).get(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            results.add("stopped at the time limit, with instances connected", (double) countConnected());
        } finally {
            runner.shutdownNow();
        }
    }

    /** Restarts one node in each round. Stops if its instances are not back within the limit. */
    void measureReconnection(int nodes, int instances, Duration limit) throws Exception {
        connect(startNodes(nodes), instances);
        // Clients learn the load of their node with a heartbeat.
        if (nodes > 1) Thread.sleep(5_000);
        for (int round = 0; round < results.rounds(); round++)
            if (!measureFailover(cluster.nodes().get(round % nodes), instances, limit)) return;
    }

    private ServerCertificate startNodes(int count) throws Exception {
        ServerCertificate certificate = ServerCertificate.issue(cluster.directory(), "nodes", "ip:127.0.0.1");
        cluster.startVoters(count, certificate);
        cluster.publish(APPLICATION, value);
        return certificate;
    }

    private boolean measure(int instances, Duration limit) throws Exception {
        ServerCertificate certificate = startNodes(NODES);
        for (ServerProcess node : cluster.nodes()) {
            node.stop();
            node.start();
            measureReadiness(node, "without clients");
        }

        connect(certificate, instances);
        for (int round = 0; round < results.rounds(); round++) {
            Thread.sleep(2_000);
            long start = System.nanoTime();
            release(instances);
            results.add("seconds until a release is confirmed by " + instances, secondsSince(start));
        }
        for (ServerProcess node : cluster.nodes()) {
            measureFailover(node, instances, limit);
            release(instances);
        }
        return true;
    }

    private void release(int instances) throws Exception {
        cluster.awaitApplied(APPLICATION, cluster.publish(APPLICATION, ++value), instances);
    }

    /** Returns whether all instances were back within the limit. */
    private boolean measureFailover(ServerProcess node, int instances, Duration limit) throws Exception {
        long displaced = subscriptions.stream()
                .filter(each -> each.session.trouble().equals("connected to " + node.id()))
                .count();
        dials.set(0);
        timeouts.set(0);
        long start = System.nanoTime();
        node.stop();
        node.start();
        // The probe runs beside the wait, because an overloaded node may not respond to it.
        FutureTask<Boolean> probe = new FutureTask<>(() -> measureReadiness(node, "with clients"));
        new Thread(probe, "probe").start();
        long missing;
        do {
            Thread.sleep(TICK_MILLIS);
            missing = instances - countConnected();
        } while ((missing > 0 || !probe.isDone()) && secondsSince(start) < limit.toSeconds());
        if (!probe.cancel(true)) probe.get();
        results.add("instances on the restarted node", (double) displaced);
        if (missing > 0) results.add("instances that are not back after " + limit.toSeconds() + " s", (double) missing);
        else
            results.add(
                    "seconds from the stop until all instances are back", Math.max(0, incompleteNanos - start) / 1e9);
        results.add("connection attempts per displaced instance", (double) dials.get() / displaced);
        results.add("timeouts per displaced instance", (double) timeouts.get() / displaced);
        return missing == 0;
    }

    private boolean measureReadiness(ServerProcess node, String situation) throws Exception {
        long start = System.nanoTime();
        node.awaitReady(LaunchedCluster.TIMEOUT);
        results.add("seconds until a restarted node is ready, " + situation, secondsSince(start));
        results.add(
                "its CPU seconds until then, " + situation,
                new ProcessStats(Long.toString(node.pid())).processorSeconds());
        return true;
    }

    private void connect(ServerCertificate certificate, int instances) throws Exception {
        long start = System.nanoTime();
        SessionOptions options = SessionOptions.of(cluster.nodes().stream()
                .map(node -> SessionAddress.parse(node.address()))
                .toList());
        List<Connector> connectors = new ArrayList<>();
        for (int i = 0; i < TLS_CONTEXTS; i++) connectors.add(createConnector(certificate));
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
        for (int i = 0; i < instances; i++) {
            starts.acquire();
            Session session = new Session(options, connectors.get(i % TLS_CONTEXTS), System::nanoTime, new Random());
            Subscription subscription =
                    new Subscription(session, InstanceSpec.of("i" + i, LaunchedCluster.ENVIRONMENT, APPLICATION));
            session.open(subscription);
            session.tick();
            subscriptions.add(subscription);
        }
        cluster.awaitApplied(APPLICATION, 1, instances);
        results.add("seconds to connect all instances, one run", secondsSince(start));
    }

    private Connector createConnector(ServerCertificate certificate) {
        SSLContext tls = certificate.trust();
        // Separate processes cannot resume each other's TLS sessions.
        tls.getClientSessionContext().setSessionTimeout(1);
        Connector connector = new WebSocketConnector(cluster.token(), CONNECT_TIMEOUT, tls);
        return (endpoint, receiver) -> {
            dials.incrementAndGet();
            CompletableFuture<Connector.Connection> attempt = connector.connect(endpoint, receiver);
            attempt.whenComplete((connection, failure) -> {
                if (failure instanceof SocketTimeoutException) timeouts.incrementAndGet();
            });
            return attempt;
        };
    }

    private void tick() {
        for (Subscription each : subscriptions) {
            each.session.tick();
            if (!each.isServed()) incompleteNanos = System.nanoTime();
        }
    }

    private long countConnected() {
        return subscriptions.stream().filter(Subscription::isServed).count();
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    /** Decodes each update and reports it as applied. */
    private final class Subscription extends Stream {
        private final Session session;
        private final InstanceSpec instance;
        private boolean started;
        private volatile boolean configured;

        Subscription(Session session, InstanceSpec instance) {
            this.session = session;
            this.instance = instance;
        }

        /** Returns whether the instance has received its configuration over its current connection. */
        boolean isServed() {
            return configured && session.isConnected();
        }

        @Override
        protected ClientFrame open(long streamId) {
            configured = false;
            return new ClientFrame.Subscribe(streamId, instance, List.of(), 0, CREDIT_BYTES, true, null);
        }

        @Override
        protected void received(ServerFrame frame) {
            if (!(frame instanceof ServerFrame.Config config)) return;
            session.say(this, id -> SimulatedInstances.apply(config));
            if (!started) starts.release();
            started = true;
            configured = true;
        }

        @Override
        protected void ended(ServerFrame.Cancelled frame) {
            System.err.println(instance.id() + ": " + frame.message());
        }
    }
}
