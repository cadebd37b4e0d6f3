package dev.attune.e2e.campaign.load;

import dev.attune.client.AttuneClient;
import dev.attune.e2e.workload.RecordedClient;
import dev.attune.e2e.workload.WorkloadKeys;
import dev.attune.simulator.history.Completion;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Many recorded clients over a few connections, each with one call open at a time, on one generation of keys after the other. */
final class KeyLoad {
    private static final long REST_MILLIS = 20;

    private final List<Generation> generations = new ArrayList<>();
    private final ScheduledExecutorService turns = Executors.newScheduledThreadPool(2);
    private final Phaser running = new Phaser(1);
    private final AtomicInteger processes = new AtomicInteger();
    private final CallCounter pace;
    private volatile boolean ending;
    /** Of the recorder itself; no call fails a future. */
    private volatile @Nullable Throwable mistake;

    KeyLoad(CallCounter pace) {
        this.pace = pace;
        generations.add(new Generation(0));
    }

    /** Begins to call. */
    void start(List<AttuneClient> connections, int clients, long seed) {
        Random seeds = new Random(seed);
        for (int i = 0; i < clients; i++) {
            AttuneClient connection = connections.get(i % connections.size());
            Random random = new Random(seeds.nextLong());
            RecordedClient client = new RecordedClient(connection.kv(), random, processes, System::nanoTime);
            running.register();
            turns.execute(() -> turn(client));
        }
    }

    private void turn(RecordedClient client) {
        if (ending) {
            running.arriveAndDeregister();
            return;
        }
        Generation generation = generation();
        var unused = client.step(generation.keys())
                .whenCompleteAsync(
                        (call, error) -> {
                            if (error != null) {
                                mistake = error;
                                return;
                            }
                            generation.ended(call);
                            pace.ended(call);
                            if (call.completion() instanceof Completion.Ok) turn(client);
                            else turns.schedule(() -> turn(client), REST_MILLIS, TimeUnit.MILLISECONDS);
                        },
                        turns);
    }

    private synchronized Generation generation() {
        Generation newest = generations.get(generations.size() - 1);
        if (newest.begin()) return newest;
        Generation next = new Generation(generations.size());
        generations.add(next);
        next.begin();
        return next;
    }

    /** The keys in use now. */
    synchronized WorkloadKeys keys() {
        return generations.get(generations.size() - 1).keys();
    }

    /** Stops calling, waits for the last answers and gives every generation. */
    List<Generation> finish() throws InterruptedException, TimeoutException {
        ending = true;
        if (mistake != null) throw new IllegalStateException("a recorded client died", mistake);
        running.awaitAdvanceInterruptibly(running.arrive(), 60, TimeUnit.SECONDS);
        turns.shutdown();
        synchronized (this) {
            return List.copyOf(generations);
        }
    }

    void stop() {
        ending = true;
        turns.shutdownNow();
    }
}
