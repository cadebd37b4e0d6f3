package dev.attune.e2e.campaign.load;

import dev.attune.client.AttuneClient;
import dev.attune.e2e.campaign.site.OperatorCalls;
import dev.attune.e2e.campaign.site.Site;
import dev.attune.e2e.campaign.site.StoreAccess;
import dev.attune.e2e.workload.LogExport;
import dev.attune.e2e.workload.RecordedClient;
import dev.attune.harness.node.ServerProcess;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.simulator.history.Completion;
import dev.attune.simulator.history.LogEntry;
import dev.attune.simulator.history.RecordedCall;
import dev.attune.simulator.history.ReleaseHistory;
import dev.attune.simulator.history.WatcherHistory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Everything that users do to one cluster, from {@link #start} to {@link #finish}. */
public final class ClusterLoad implements StoreAccess, AutoCloseable {
    private static final int CONNECTIONS = 6;
    private static final long TURN_MILLIS = 100;
    private static final int KEPT_MAX = 2_000;

    private final Site site;
    private final Random random;
    private final long seed;
    private final CallCounter pace = new CallCounter();
    private final KeyLoad keys = new KeyLoad(pace);
    private final TestTokens rights;
    private final List<AttuneClient> connections = new ArrayList<>();
    private final AttuneClient administrator;
    private final WatchLoad watches;
    private final FileLoad files;
    private final List<Thread> threads = new ArrayList<>();
    private final List<LogEntry> log = new ArrayList<>();
    private volatile boolean ending;
    private volatile @Nullable RuntimeException mistake;

    /** Makes tokens and connections; the centre must be healthy. */
    public ClusterLoad(Site site, OperatorCalls centre, long seed)
            throws IOException, InterruptedException, TimeoutException {
        this.site = site;
        this.seed = seed;
        this.random = new Random(seed);
        // History is forgotten only by the fault of that name, which exports it first.
        centre.insist(
                "PUT",
                "/api/v1/cluster/history",
                "{\"keepMinutes\": 1440, \"keepRevisions\": 10000000}",
                Duration.ofMinutes(1));
        rights = new TestTokens(centre);
        administrator = connect(site.token());
        for (int i = 0; i < CONNECTIONS; i++) connections.add(connect(rights.publisher()));
        watches = new WatchLoad(connections, keys::keys, pace::revision, new Random(seed + 1));
        files = new FileLoad(new Random(seed + 2));
    }

    private AttuneClient connect(String token) {
        return AttuneClient.builder()
                .endpoints(site.endpoints())
                .trustedCertificates(site.authority())
                .token(token)
                .snapshotDirectory(null)
                .callTimeout(Duration.ofSeconds(10))
                .build();
    }

    /** Begins to call, with so many calls open at a time. */
    public void start(int clients) {
        files.start(connections.get(0), connections);
        keys.start(connections, clients, seed);
        repeat("watches", watches::turn);
        repeat("files", () -> files.turn(connections.get(1)));
    }

    private void repeat(String name, Runnable turn) {
        Thread thread = new Thread(
                () -> {
                    try {
                        while (!ending) {
                            turn.run();
                            TimeUnit.MILLISECONDS.sleep(TURN_MILLIS);
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    } catch (RuntimeException e) {
                        mistake = e;
                    }
                },
                name);
        threads.add(thread);
        thread.start();
    }

    /** What was done so far. */
    public CallCounter.Figures figures() {
        return pace.figures();
    }

    /** Has the centre forget most of its history, which is exported first. */
    @Override
    public synchronized void compact() throws InterruptedException, TimeoutException {
        export();
        if (log.isEmpty()) return;
        long last = log.get(log.size() - 1).revision();
        var unused = administrator
                .kv()
                .compact(Math.max(1, last - random.nextInt(KEPT_MAX)))
                .join();
    }

    private void export() throws InterruptedException, TimeoutException {
        long next = log.isEmpty() ? 1 : log.get(log.size() - 1).revision() + 1;
        log.addAll(LogExport.read(administrator.kv(), Generation.ROOT, next));
    }

    /** Writes once, outside of what is judged; gives the revision when that is acknowledged. */
    @Override
    public long write(Duration most) throws InterruptedException, TimeoutException {
        long until = System.nanoTime() + most.toNanos();
        while (true) {
            try {
                return administrator.kv().blocking().put(Bytes.utf8("proof"), Bytes.utf8("of life"));
            } catch (AttuneException e) {
                if (System.nanoTime() > until) throw new TimeoutException("no write in " + most + ": " + e);
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }
    }

    /** Waits until so many more operations on keys were answered. */
    public void awaitAnswers(int more, Duration most) throws InterruptedException, TimeoutException {
        long until = System.nanoTime() + most.toNanos();
        long wanted = figures().answered() + more;
        while (figures().answered() < wanted) {
            if (System.nanoTime() > until) throw new TimeoutException("not " + more + " answers in " + most);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    /** Takes one of the tokens back. */
    public void revokeToken() throws IOException, InterruptedException, TimeoutException {
        rights.revoke();
    }

    /** Stops everything, with the centre healthy again, and gives what was recorded. */
    public RecordedHistory finish(List<ServerProcess> nodes)
            throws IOException, InterruptedException, TimeoutException {
        ending = true;
        for (Thread thread : threads) thread.join();
        if (mistake != null) throw new IllegalStateException("the load died", mistake);
        List<Generation> generations = keys.finish();
        RecordedClient last = new RecordedClient(
                administrator.kv(), random, new AtomicInteger(Integer.MAX_VALUE - 1), System::nanoTime);
        // What is there in the end counts too: it shows what was lost after the history was exported.
        for (Generation each : generations) {
            RecordedCall all = last.readAll(each.keys()).join();
            if (!(all.completion() instanceof Completion.Ok)) throw new IOException("last read: " + all.completion());
            each.ended(all);
        }
        synchronized (this) {
            export();
        }
        List<ReleaseHistory> releases = files.finish(connections.get(1));
        List<String> faults = rights.finish(nodes);
        List<WatcherHistory> histories =
                watches.finish(log.isEmpty() ? 0 : log.get(log.size() - 1).revision());
        return new RecordedHistory(generations, log, histories, releases, faults);
    }

    @Override
    public void close() {
        ending = true;
        for (Thread thread : threads) thread.interrupt();
        keys.stop();
        for (AttuneClient each : connections) each.close();
        administrator.close();
    }
}
