package dev.attune.consensus.raft;

import dev.attune.storage.log.DurableLog;
import dev.attune.storage.log.LogRecord;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A member's durable log, shared by the library's log storage and metadata storage. It serializes writes. After the
 * first failure it refuses all further writes: nothing is retried, and nothing more is acknowledged (G6).
 */
final class MemberFiles {
    private final DurableLog log;
    private final FatalHandler onFatal;
    private final AtomicBoolean failed = new AtomicBoolean();

    MemberFiles(DurableLog log, FatalHandler onFatal) {
        this.log = log;
        this.onFatal = onFatal;
    }

    /** One write. It must fsync if the caller depends on its durability. */
    interface Write {
        void run(DurableLog log) throws IOException;
    }

    /** Runs a write and returns whether it succeeded. Always returns false after the first failure. */
    synchronized boolean write(String what, Write write) {
        if (failed.get()) return false;
        try {
            write.run(log);
            return true;
        } catch (IOException | RuntimeException e) {
            fail("storage: " + what + " failed", e);
            return false;
        }
    }

    boolean append(List<LogRecord> records) {
        return write("append", open -> {
            open.append(records);
            open.sync();
        });
    }

    @Nullable LogRecord read(long index) {
        try {
            return log.read(index);
        } catch (IOException | RuntimeException e) {
            fail("storage: reading entry " + index + " failed", e);
            return null;
        }
    }

    byte @Nullable [] register(int id) {
        return log.register(id);
    }

    /** The indexes of memberships in the log. */
    List<Long> memberships() {
        return log.special();
    }

    /** Whether the disk is too full for new entries. */
    boolean lowOnSpace() {
        return log.lowOnSpace();
    }

    DurableLog.Bounds bounds() {
        return log.bounds();
    }

    /** Reports the first failure on a new thread, so that the failing thread can release its locks. */
    void fail(String reason, Throwable cause) {
        if (!failed.compareAndSet(false, true)) return;
        Thread reporter = new Thread(() -> onFatal.fatal(reason, cause), "attune-raft-fatal");
        reporter.setDaemon(true);
        reporter.start();
    }

    boolean failed() {
        return failed.get();
    }

    synchronized void close() throws IOException {
        log.close();
    }
}
