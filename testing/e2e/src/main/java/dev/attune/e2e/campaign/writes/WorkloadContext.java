package dev.attune.e2e.campaign.writes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.attune.e2e.campaign.site.Site;
import dev.attune.e2e.campaign.site.SiteCluster;
import dev.attune.e2e.campaign.site.SiteNode;
import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.nio.channels.AsynchronousChannelGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The cluster, clock and phase that the writers and instances of a round share. Thread-safe. */
final class WorkloadContext implements AutoCloseable {
    /** How long anything may take once the faults have stopped. */
    static final Duration RECOVERY = Duration.ofMinutes(3);

    private final Site site;
    private final SiteCluster cluster;
    private final AsynchronousChannelGroup relays =
            AsynchronousChannelGroup.withFixedThreadPool(1, Executors.defaultThreadFactory());
    private final Instant start = Instant.now();
    private final long startNanos = System.nanoTime();
    private final CountDownLatch healing = new CountDownLatch(1);
    private volatile long deadlineMillis = Long.MAX_VALUE;
    private volatile boolean closed;

    WorkloadContext(Site site, SiteCluster cluster) throws IOException {
        this.site = site;
        this.cluster = cluster;
    }

    Instant start() {
        return start;
    }

    long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    String token() {
        return site.token();
    }

    InstanceSockets openSockets() throws IOException {
        return new InstanceSockets(relays, cluster.endpoints());
    }

    /** Returns a client for any member, which may be down. */
    RestClient drawNode(Random random) {
        List<SiteNode> nodes = cluster.nodes();
        return nodes.get(random.nextInt(nodes.size())).process().rest(site.token());
    }

    /** Repeats a request until it succeeds. */
    JsonNode call(String method, String path, String body) throws IOException, InterruptedException, TimeoutException {
        return cluster.calls().insist(method, path, body, RECOVERY);
    }

    /** Waits, but not beyond the end of the faults. */
    void pause(long millis) throws InterruptedException {
        var unused = healing.await(millis, TimeUnit.MILLISECONDS);
    }

    /** Ends the random writes and the faults of instances. */
    void heal() {
        deadlineMillis = nowMillis() + RECOVERY.toMillis();
        healing.countDown();
    }

    boolean isHealing() {
        return healing.getCount() == 0;
    }

    boolean isOverdue() {
        return closed || nowMillis() > deadlineMillis;
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public void close() throws IOException {
        closed = true;
        healing.countDown();
        relays.shutdownNow();
    }
}
