package dev.attune.e2e.workload;

import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.kv.Watch;
import dev.attune.client.kv.WatchOptions;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.simulator.history.Completion;
import dev.attune.simulator.history.LogEntry;
import dev.attune.simulator.history.RecordedCall;
import dev.attune.simulator.history.WatcherHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Recorded clients and watchers on one cluster, from {@link #start} to {@link #finish}. Several clients share one SDK
 * connection, as the threads of a service do.
 */
public final class RecordedLoad implements AutoCloseable {
    /** The fewer keys, the more calls meet. */
    private static final WorkloadKeys KEYS = WorkloadKeys.of("e2e/", 50, 10);

    private static final int CONNECTIONS = 4;
    private static final long PAUSE_MILLIS_MAX = 30;

    private final List<AttuneClient> connections = new ArrayList<>();
    private final List<RecordedClient> clients = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<RecordedWatch> watches = new ArrayList<>();
    private final List<Watch> open = new ArrayList<>();
    private final Collection<RecordedCall> calls = new ConcurrentLinkedQueue<>();
    private final AtomicInteger processes = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger writes = new AtomicInteger();
    private final long seed;
    private volatile boolean stopping;

    /** @param clients how many recorded clients, each with one call at a time */
    public RecordedLoad(List<String> endpoints, String token, int clients, long seed) {
        this.seed = seed;
        Random seeds = new Random(seed);
        for (int i = 0; i < CONNECTIONS; i++) {
            connections.add(AttuneClient.builder()
                    .endpoints(endpoints)
                    .token(token)
                    .callTimeout(Duration.ofSeconds(5))
                    .build());
        }
        for (int i = 0; i < clients; i++) {
            Random random = new Random(seeds.nextLong());
            this.clients.add(
                    new RecordedClient(connections.get(i % CONNECTIONS).kv(), random, processes, System::nanoTime));
        }
    }

    /** Begins to watch and to call. */
    public void start(int watchers) {
        Random random = new Random(seed);
        for (int i = 0; i < watchers; i++) {
            String one = KEYS.keys().get(random.nextInt(KEYS.keys().size()));
            String prefix = i % 4 == 0 ? KEYS.prefix() : i % 4 == 1 ? one : KEYS.prefix() + "k0" + i % 5;
            watch(connections.get(i % CONNECTIONS), prefix, 1 + random.nextInt(100));
        }
        for (int i = 0; i < clients.size(); i++) {
            RecordedClient client = clients.get(i);
            Random pauses = new Random(seed + i);
            Thread thread = new Thread(() -> run(client, pauses), "recorded-" + i);
            threads.add(thread);
            thread.start();
        }
    }

    /** Waits until the cluster has acknowledged {@code count} more writes. */
    public void awaitWrites(int count) {
        int target = writes.get() + count;
        await(count + " more writes").atMost(Duration.ofMinutes(2)).until(() -> writes.get() >= target);
    }

    private synchronized void watch(AttuneClient connection, String prefix, long from) {
        RecordedWatch watch = new RecordedWatch(watches.size() + 1, prefix, from);
        watches.add(watch);
        KeyRange range = KeyRange.prefix(Bytes.utf8(prefix));
        open.add(connection.kv().watch(range, from, WatchOptions.ALL.withPrevious(), watch));
    }

    private void run(RecordedClient client, Random pauses) {
        try {
            while (!stopping) {
                RecordedCall call = client.step(KEYS).join();
                calls.add(call);
                if (call.completion() instanceof Completion.Ok ok && ok.changed()) writes.incrementAndGet();
                Thread.sleep(pauses.nextLong(PAUSE_MILLIS_MAX));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            failures.incrementAndGet();
            throw e;
        }
    }

    /**
     * Stops calling, exports the log from the cluster, which must be healthy again, waits until the watches have reached
     * its head, at most a minute, and gives what was recorded.
     */
    public RecordedRun finish() throws InterruptedException, TimeoutException {
        stopping = true;
        for (Thread thread : threads) thread.join(TimeUnit.SECONDS.toMillis(30));
        if (failures.get() > 0) throw new IllegalStateException(failures + " recorded clients died");
        List<LogEntry> log = export();
        long head = log.isEmpty() ? 0 : log.get(log.size() - 1).revision();
        try {
            await().dontCatchUncaughtExceptions().atMost(Duration.ofMinutes(1)).until(() -> !behind(log));
        } catch (ConditionTimeoutException e) {
            // The history checker reports which events a watch has missed.
        }
        for (Watch watch : open) watch.close();
        List<WatcherHistory> histories =
                watches.stream().map(RecordedWatch::history).toList();
        return new RecordedRun(List.copyOf(calls), log, histories, head);
    }

    private boolean behind(List<LogEntry> log) {
        for (RecordedWatch watch : watches) {
            long last = 0;
            for (LogEntry entry : log) {
                if (entry.changes().stream().anyMatch(change -> change.key().startsWith(watch.prefix())))
                    last = entry.revision();
            }
            if (watch.covered() < last) return true;
        }
        return false;
    }

    private List<LogEntry> export() throws InterruptedException, TimeoutException {
        return LogExport.read(connections.get(0).kv(), KEYS.prefix(), 1);
    }

    @Override
    public void close() {
        stopping = true;
        for (Thread thread : threads) thread.interrupt();
        for (AttuneClient connection : connections) connection.close();
    }
}
