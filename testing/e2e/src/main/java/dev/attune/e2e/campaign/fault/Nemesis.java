package dev.attune.e2e.campaign.fault;

import dev.attune.e2e.campaign.site.SiteCluster;
import dev.attune.e2e.campaign.site.StoreAccess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Does harm without end, several faults at a time, by a seed: which kinds in which order, whom and for how long. */
public final class Nemesis {

    private final CountDownLatch ending = new CountDownLatch(1);
    private final Faults faults;
    private final List<ProcessFaultKind> kinds;
    private final Consumer<String> told;
    private final List<Thread> threads = new ArrayList<>();
    private final Map<ProcessFaultKind, Integer> done = new EnumMap<>(ProcessFaultKind.class);

    private final List<Span> spans = new CopyOnWriteArrayList<>();

    /** The time of one fault, by {@link System#nanoTime}. */
    public record Span(long fromNanos, long untilNanos) {}

    /** @param told is given a line for each fault */
    public Nemesis(SiteCluster centre, StoreAccess load, List<ProcessFaultKind> kinds, Consumer<String> told) {
        this.faults = new Faults(centre, load, ending);
        this.kinds = List.copyOf(kinds);
        this.told = told;
    }

    /** How many faults can overlap, and the longest time between the end of one and the start of its successor. */
    public record Pace(int concurrent, long restMillisMax) {}

    public void start(long seed, Pace pace) {
        Random seeds = new Random(seed);
        for (int i = 0; i < pace.concurrent(); i++) {
            Random random = new Random(seeds.nextLong());
            Thread thread = new Thread(() -> run(random, pace), "nemesis-" + i);
            threads.add(thread);
            thread.start();
        }
    }

    private void run(Random random, Pace pace) {
        try {
            while (!ending.await(random.nextLong(pace.restMillisMax()), TimeUnit.MILLISECONDS)) {
                // Each fault has its own numbers, so that what one draws does not move those after it.
                one(kinds.get(random.nextInt(kinds.size())), new Random(random.nextLong()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void one(ProcessFaultKind kind, Random random) throws InterruptedException {
        long begun = System.nanoTime();
        try {
            String hit = faults.run(kind, random);
            if (hit == null) return;
            synchronized (this) {
                done.merge(kind, 1, Integer::sum);
            }
            double seconds = (System.nanoTime() - begun) / 1e9;
            told.accept(String.format(Locale.ROOT, "%s %s, %.1f s", kind, hit, seconds));
        } catch (IOException | TimeoutException | RuntimeException e) {
            told.accept(kind + " was not done: " + e);
        } finally {
            spans.add(new Span(begun, System.nanoTime()));
        }
    }

    /** Returns the times of the faults that have ended. */
    public List<Span> listSpans() {
        return List.copyOf(spans);
    }

    /** Ends every fault soon, and returns when all are healed; gives how many there were of each kind. */
    public Map<ProcessFaultKind, Integer> finish() throws InterruptedException {
        ending.countDown();
        for (Thread thread : threads) thread.join();
        synchronized (this) {
            return new EnumMap<>(done);
        }
    }
}
