package dev.attune.bench;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One connection to a running cluster through its Java client or HTTP API. Safe to share between threads. */
public interface Peer extends AutoCloseable {
    /** Acknowledged durably; fails unless it certainly was. */
    CompletableFuture<?> put(String key, byte[] value);

    /** Linearizable in Attune and the key-value stores; gives the size of the value, -1 when the key is absent. */
    CompletableFuture<Integer> get(String key);

    /** Reports each new value of the key until the connection is closed, and the reason should it end before. */
    void watch(String key, Consumer<byte[]> changed, Consumer<Throwable> failed);

    /** Writes a new file durably; where there are no files, a new key. */
    default CompletableFuture<?> putFile(int number, byte[] text) {
        return put("bench/f/" + number, text);
    }

    /** Gives a file another text durably. */
    default CompletableFuture<?> changeFile(int number, byte[] text) {
        return put("bench/f/" + number, text);
    }

    /** Linearizable; gives the size of the file. One that is absent gives -1, or fails. */
    default CompletableFuture<Integer> getFile(int number) {
        return get("bench/f/" + number);
    }

    /** Returns the interval at which the server polls its own database for changes, or 0 if it does not. */
    default int pollMillis() {
        return 0;
    }

    @Override
    void close();

    /** Returns NAME for the key {@code bench/NAME}. */
    static String toApplication(String key) {
        return key.substring(key.indexOf('/') + 1);
    }

    /** Makes a blocking client's call on this thread, so that no handover to another thread counts against it. */
    static <T> CompletableFuture<T> callNow(Callable<T> call) {
        try {
            return CompletableFuture.completedFuture(call.call());
        } catch (Exception e) {
            if (e instanceof InterruptedException) Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(e);
        }
    }
}
