package dev.attune.storage.log;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Entries by index, and a few small registers (term and vote, promised ballot, chosen watermark), in one fsynced log.
 *
 * <p>Writing methods are called by one thread at a time; {@link #read} and the bounds by any. Nothing is durable before
 * {@link #sync} returns. Any exception from a writing method is fatal: the log refuses all further writes and the
 * member must stop; a failed fsync is never retried (G6).
 */
public interface DurableLog extends AutoCloseable {
    /**
     * Appends records in order. Each index must be in {@code firstIndex..lastIndex+1}. An existing entry is replaced,
     * and later entries are retained.
     */
    void append(List<LogRecord> records) throws IOException;

    /** Sets a small register; the newest value survives every truncation. {@code id} is 0..15. */
    void setRegister(int id, byte[] value) throws IOException;

    /** The register's last value set, synced or not; null when never set. */
    byte @Nullable [] register(int id);

    /** Returns once everything written so far survives a power cut. */
    void sync() throws IOException;

    /** The record at {@code index}, synced or not; null outside {@code firstIndex..lastIndex}. */
    @Nullable LogRecord read(long index) throws IOException;

    /**
     * Moves the bounds, and discards the entries below {@code firstIndex} and above {@code lastIndex}. With
     * {@code firstIndex == lastIndex + 1}, the log is empty and continues at {@code firstIndex}, which may be beyond
     * the current end (after a snapshot was installed).
     */
    void truncate(long firstIndex, long lastIndex) throws IOException;

    /** The present bounds; {@code last == first - 1} when empty. A new log has first 1. */
    Bounds bounds();

    /** Returns the indexes of all entries of special kinds, in order, without scanning the log. */
    List<Long> special();

    /**
     * Returns whether the disk is too full for new entries. Registers can still be written, in the space that was
     * reserved for the log. The result becomes false automatically when space is freed.
     */
    boolean lowOnSpace();

    @Override
    void close() throws IOException;

    /** The indexes the log holds. */
    record Bounds(long first, long last) {}
}
