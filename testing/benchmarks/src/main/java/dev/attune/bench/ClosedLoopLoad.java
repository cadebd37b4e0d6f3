package dev.attune.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Closed loops: each caller is a thread that makes its next call when the last was answered. */
final class ClosedLoopLoad {
    private static final int WRITE_BYTES = 256;
    private static final int READ_BYTES = 1024;
    private static final int READ_KEYS = 64;
    static final int FILE_BYTES = 1024;
    private static final int FILES_OUTSTANDING = 64;
    static final int WRITE_KEYS = 10_000;
    private static final long FAILOVER_PAUSE_MILLIS = 10;
    static final long CALL_SECONDS = 20;

    private ClosedLoopLoad() {}

    /** One call; {@code number} counts over all callers. */
    interface Call {
        void make(long number) throws InterruptedException, ExecutionException, TimeoutException;
    }

    /** Acknowledged writes a second over a spread of keys. Any failed call fails the measurement. */
    static double writes(Peer peer, int callers, int seconds) throws InterruptedException, ExecutionException {
        double unused = writeRate(peer, callers, Math.max(1, seconds / 2));
        return writeRate(peer, callers, seconds);
    }

    private static double writeRate(Peer peer, int callers, int seconds)
            throws InterruptedException, ExecutionException {
        return writeRate(peer, callers, seconds, WRITE_KEYS);
    }

    /** The same over so many keys, in no order. */
    static double writeRate(Peer peer, int callers, int seconds, int keys)
            throws InterruptedException, ExecutionException {
        return rate(callers, seconds, write(peer, keys));
    }

    private static Call write(Peer peer, int keys) {
        byte[] value = new byte[WRITE_BYTES];
        Arrays.fill(value, (byte) 'v');
        return number -> {
            var unused = peer.put("bench/w/" + number * 7_919 % keys, value).get(CALL_SECONDS, TimeUnit.SECONDS);
        };
    }

    /** Linearizable reads a second; each must find its value whole. */
    static double reads(Peer peer, int callers, int seconds)
            throws InterruptedException, ExecutionException, TimeoutException {
        for (int i = 0; i < READ_KEYS; i++) {
            var unused = peer.put("bench/r/" + i, new byte[READ_BYTES]).get(CALL_SECONDS, TimeUnit.SECONDS);
        }
        Call read = number -> {
            int size = peer.get("bench/r/" + number % READ_KEYS).get(CALL_SECONDS, TimeUnit.SECONDS);
            if (size != READ_BYTES)
                throw new IllegalStateException("read " + size + " bytes (expected: " + READ_BYTES + ")");
        };
        double unused = rate(callers, Math.max(1, seconds / 2), read);
        return rate(callers, seconds, read);
    }

    /** Returns a call that writes a raw key. */
    static Call write(Peer peer) {
        return write(peer, WRITE_KEYS);
    }

    /** Calls a second. */
    static double rate(int callers, int seconds, Call call) throws InterruptedException, ExecutionException {
        AtomicLong numbers = new AtomicLong();
        AtomicLong done = new AtomicLong();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        long begun = System.nanoTime();
        long until = begun + TimeUnit.SECONDS.toNanos(seconds);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            Thread thread = new Thread(
                    () -> {
                        try {
                            while (System.nanoTime() < until && failure.get() == null) {
                                call.make(numbers.getAndIncrement());
                                if (System.nanoTime() <= until) done.incrementAndGet();
                            }
                        } catch (InterruptedException | ExecutionException | TimeoutException | RuntimeException e) {
                            failure.compareAndSet(null, e);
                        }
                    },
                    "caller-" + i);
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
        for (Thread thread : threads) thread.join();
        Throwable failed = failure.get();
        if (failed != null) throw new ExecutionException(failed);
        return done.get() / (double) seconds;
    }

    /** Milliseconds from just before a write is sent by one client to the callback of another, one at a time. */
    static List<Double> propagation(Peer writer, Peer watcher, int seconds)
            throws InterruptedException, ExecutionException, TimeoutException {
        LinkedBlockingQueue<long[]> seen = new LinkedBlockingQueue<>();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        String key = "bench/watched";
        watcher.watch(
                key,
                value -> seen.add(new long[] {ByteBuffer.wrap(value).getLong(), System.nanoTime()}),
                error -> failure.compareAndSet(null, error));
        // Opening takes a round trip whose end neither client tells.
        Thread.sleep(500);
        List<Double> millis = new ArrayList<>();
        long begun = System.nanoTime();
        long warm = begun + TimeUnit.SECONDS.toNanos(Math.max(1, seconds / 2));
        long until = warm + TimeUnit.SECONDS.toNanos(seconds);
        for (long number = 1; System.nanoTime() < until; number++) {
            long sent = System.nanoTime();
            var unused = writer.put(
                            key, ByteBuffer.allocate(Long.BYTES).putLong(number).array())
                    .get(CALL_SECONDS, TimeUnit.SECONDS);
            long[] event = seen.poll(CALL_SECONDS, TimeUnit.SECONDS);
            Throwable failed = failure.get();
            if (failed != null) throw new ExecutionException("the watch ended", failed);
            if (event == null)
                throw new TimeoutException("change " + number + " was not seen within " + CALL_SECONDS + " s");
            if (event[0] != number)
                throw new IllegalStateException("saw change " + event[0] + " (expected: " + number + ")");
            if (sent >= warm) millis.add((event[1] - sent) / 1e6);
            Thread.sleep(1);
        }
        return millis;
    }

    /** Milliseconds from just before a write is sent to the callback of the last of many watchers with a client each, one at a time. */
    static List<Double> fanOut(ContenderCluster cluster, int watchers, int seconds)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        WatcherGroup group = WatcherGroup.connect(cluster, watchers);
        List<Double> millis = new ArrayList<>();
        long warm = System.nanoTime() + TimeUnit.SECONDS.toNanos(Math.max(1, seconds / 2));
        long until = warm + TimeUnit.SECONDS.toNanos(seconds);
        for (long sent = System.nanoTime(); sent < until; sent = System.nanoTime()) {
            double took = group.timeChange();
            if (sent >= warm) millis.add(took);
            Thread.sleep(1);
        }
        cluster.disconnectOthers();
        return millis;
    }

    /** Milliseconds from the leader's death until each of some clients has a write acknowledged that it sent afterwards. */
    static double failover(ContenderCluster cluster, int clients)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        Set<Peer> waiting = ConcurrentHashMap.newKeySet();
        for (int i = 0; i < clients; i++) waiting.add(cluster.connect());
        for (Peer each : waiting) {
            var unused = each.put("bench/failover", new byte[1]).get(CALL_SECONDS, TimeUnit.SECONDS);
        }
        CountDownLatch all = new CountDownLatch(clients);
        long killed = cluster.killLeader();
        do {
            if (System.nanoTime() - killed > TimeUnit.SECONDS.toNanos(CALL_SECONDS))
                throw new TimeoutException(waiting.size() + " clients do not write again");
            for (Peer each : waiting)
                each.put("bench/failover", new byte[1]).thenRun(() -> {
                    if (waiting.remove(each)) all.countDown();
                });
        } while (!all.await(FAILOVER_PAUSE_MILLIS, TimeUnit.MILLISECONDS));
        return (System.nanoTime() - killed) / 1e6;
    }

    /** Writes each of the keys that {@link #writeRate} uses. */
    static void keys(Peer peer, int count) throws InterruptedException, ExecutionException, TimeoutException {
        byte[] value = new byte[WRITE_BYTES];
        double unused = all(count, number -> peer.put("bench/w/" + number, value));
    }

    /** Returns a call that changes one of the first 10,000 {@link #files}. A key-value store uses keys. */
    static Call release(Peer peer) {
        return number -> {
            byte[] text = ("v=" + System.nanoTime() + "f".repeat(WRITE_BYTES)).getBytes(UTF_8);
            var unused = peer.changeFile((int) (number % WRITE_KEYS), text).get(CALL_SECONDS, TimeUnit.SECONDS);
        };
    }

    /** Creates the files of {@link #release}, and changes them in turn until there are this many releases. */
    static void fill(Peer peer, int releases) throws InterruptedException, ExecutionException, TimeoutException {
        double unused = files(peer, WRITE_KEYS);
        unused = all(
                releases - WRITE_KEYS, number -> peer.changeFile(number % WRITE_KEYS, ("v=" + number).getBytes(UTF_8)));
    }

    /** Returns the duration of each call, in milliseconds. */
    static List<Double> time(int callers, int seconds, Call call) throws InterruptedException, ExecutionException {
        Queue<Double> millis = new ConcurrentLinkedQueue<>();
        double unused = rate(callers, seconds, number -> {
            long sent = System.nanoTime();
            call.make(number);
            millis.add((System.nanoTime() - sent) / 1e6);
        });
        return List.copyOf(millis);
    }

    /** Seconds that the writing of new files takes. */
    static double files(Peer peer, int count) throws InterruptedException, ExecutionException, TimeoutException {
        byte[] text = new byte[FILE_BYTES];
        Arrays.fill(text, (byte) 'f');
        return all(count, number -> peer.putFile(number, text));
    }

    private static double all(int count, IntFunction<CompletableFuture<?>> write)
            throws InterruptedException, ExecutionException, TimeoutException {
        Semaphore outstanding = new Semaphore(FILES_OUTSTANDING);
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        long begun = System.nanoTime();
        for (int i = 0; i < count && failure.get() == null; i++) {
            if (!outstanding.tryAcquire(CALL_SECONDS, TimeUnit.SECONDS))
                throw new TimeoutException("file " + i + ": no answer within " + CALL_SECONDS + " s");
            var unused = write.apply(i).whenComplete((answer, failed) -> {
                if (failed != null) failure.compareAndSet(null, failed);
                outstanding.release();
            });
        }
        if (!outstanding.tryAcquire(FILES_OUTSTANDING, CALL_SECONDS, TimeUnit.SECONDS))
            throw new TimeoutException("the last files: no answer within " + CALL_SECONDS + " s");
        Throwable failed = failure.get();
        if (failed != null) throw new ExecutionException(failed);
        return (System.nanoTime() - begun) / 1e9;
    }
}
