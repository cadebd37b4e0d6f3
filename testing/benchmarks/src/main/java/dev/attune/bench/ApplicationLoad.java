package dev.attune.bench;

import static dev.attune.bench.ClosedLoopLoad.CALL_SECONDS;
import static dev.attune.bench.ClosedLoopLoad.FILE_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The workload of a config server: 64 applications, each with one properties file of 1 KiB and three instances that listen to it. One
 * client publishes and reads, and three more hold the instances.
 */
final class ApplicationLoad {
    private static final int APPLICATIONS = 64;
    static final int INSTANCES = 3;
    private static final String VERSION_LINE = "version=%019d\n";
    private static final int VERSION_START = "version=".length();
    private static final int VERSION_DIGITS = 19;
    private static final String SETTINGS = createSettings();
    // Between single changes, so that the work that follows one does not delay the next.
    private static final long PAUSE_MILLIS = 20;

    private final Peer writer;
    private final List<String> keys = new ArrayList<>();
    // The keys that no caller is writing.
    private final BlockingQueue<String> idleKeys = new LinkedBlockingQueue<>();
    private final AtomicLong versions = new AtomicLong();
    private final AtomicLong callbacks = new AtomicLong();
    private final Map<Long, BlockingQueue<Long>> arrivals = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    private ApplicationLoad(Peer writer) {
        this.writer = writer;
    }

    /** Creates the files and connects the instances, if the server pushes changes. */
    static ApplicationLoad start(ContenderCluster cluster, boolean pushes)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        ApplicationLoad load = new ApplicationLoad(cluster.connectForConfig());
        for (int i = 0; i < APPLICATIONS; i++) load.keys.add("bench/service" + i);
        load.idleKeys.addAll(load.keys);
        for (int i = 0; i < APPLICATIONS; i++) load.publish();
        for (int i = 0; pushes && i < INSTANCES; i++) {
            Peer listener = cluster.connectForConfig(i);
            for (String key : load.keys) listener.watch(key, load::receive, load.failure::set);
        }
        return load;
    }

    /** Returns 19 keys that fill the file after its version. */
    private static String createSettings() {
        StringBuilder text = new StringBuilder();
        for (int i = 1; i < 19; i++) text.append("setting-" + i + "=" + "v".repeat(40) + "\n");
        text.append("last=");
        int missing = FILE_BYTES - String.format(Locale.ROOT, VERSION_LINE, 0).length() - text.length();
        return text + "v".repeat(missing - 1) + "\n";
    }

    private void receive(byte[] content) {
        callbacks.incrementAndGet();
        long version = Long.parseLong(new String(content, VERSION_START, VERSION_DIGITS, UTF_8));
        BlockingQueue<Long> times = arrivals.get(version);
        if (times != null) times.add(System.nanoTime());
    }

    /** Changes the file that was written longest ago. Up to {@link #APPLICATIONS} threads can call it at once. */
    void publish() throws InterruptedException, ExecutionException, TimeoutException {
        String key = idleKeys.take();
        try {
            publish(key, versions.incrementAndGet());
        } finally {
            idleKeys.add(key);
        }
    }

    private void publish(String key, long version) throws InterruptedException, ExecutionException, TimeoutException {
        Throwable failed = failure.get();
        if (failed != null) throw new ExecutionException("a watch ended", failed);
        byte[] content = (String.format(Locale.ROOT, VERSION_LINE, version) + SETTINGS).getBytes(UTF_8);
        var unused = writer.put(key, content).get(CALL_SECONDS, TimeUnit.SECONDS);
    }

    /** Reads a file from the server, and checks its size. */
    void read(long number) throws InterruptedException, ExecutionException, TimeoutException {
        int size = writer.get(keys.get((int) (number % APPLICATIONS))).get(CALL_SECONDS, TimeUnit.SECONDS);
        if (size != FILE_BYTES)
            throw new IllegalStateException("read " + size + " bytes (expected: " + FILE_BYTES + ")");
    }

    /** Repeats {@link #timeChange} for this long. */
    List<Double> timePropagation(int seconds) throws InterruptedException, ExecutionException, TimeoutException {
        List<Double> millis = new ArrayList<>();
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (System.nanoTime() < until) millis.add(timeChange());
        return millis;
    }

    /** Works like {@link #change}, after a pause. The pause is random for a server that polls, or each change would just miss a poll. */
    double timeChange() throws InterruptedException, ExecutionException, TimeoutException {
        Thread.sleep(PAUSE_MILLIS + ThreadLocalRandom.current().nextInt(writer.pollMillis() + 1));
        return change();
    }

    /** Works like {@link #publish()}, but waits for the callback of the last instance. Returns the milliseconds from the request to it. */
    double change() throws InterruptedException, ExecutionException, TimeoutException {
        long version = versions.incrementAndGet();
        BlockingQueue<Long> times = new LinkedBlockingQueue<>();
        arrivals.put(version, times);
        // Held until all instances have this version, because they may skip it for a newer one.
        String key = idleKeys.take();
        try {
            long sent = System.nanoTime();
            publish(key, version);
            // A callback can come before the response, so the instances note the time.
            long last = sent;
            for (int i = 0; i < INSTANCES; i++) {
                Long time = times.poll(CALL_SECONDS, TimeUnit.SECONDS);
                if (time == null) throw new TimeoutException("only " + i + " instances saw version " + version);
                last = Math.max(last, time);
            }
            return (last - sent) / 1e6;
        } finally {
            arrivals.remove(version);
            idleKeys.add(key);
        }
    }

    /** Returns the number of writes so far. */
    long countWrites() {
        return versions.get();
    }

    /** Returns how often the instances were called so far. */
    long countCallbacks() {
        return callbacks.get();
    }
}
