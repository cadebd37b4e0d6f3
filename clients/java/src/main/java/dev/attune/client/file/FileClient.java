package dev.attune.client.file;

import dev.attune.client.session.Session;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.session.ClientFrame;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Reads, publishes and rolls back configuration files. Retries after a lost response are idempotent. Calls that overlap take effect in any order. Thread-safe.
 *
 * <p>Futures fail with {@link AttuneException}. {@code CONFLICT} means that the given base release is not the current
 * release. {@code OUTCOME_UNKNOWN} means that the change may or may not have been made.
 */
public final class FileClient {
    private static final int ATTEMPTS_MAX = 16;

    private final Session session;
    private final long timeoutNanos;

    /** Internal: use {@code AttuneClient.files()}. */
    @SuppressWarnings("exports")
    public FileClient(Session session, Duration timeout) {
        this.session = session;
        this.timeoutNanos = timeout.toNanos();
    }

    /** Publishes a release with this content, regardless of the current release. Fails with {@code CONFLICT} if other writers come first 16 times. */
    public CompletableFuture<FileRelease> publish(Coordinate file, Bytes text, String message) {
        return publishLatest(file, text, message, 1);
    }

    private CompletableFuture<FileRelease> publishLatest(Coordinate file, Bytes text, String message, int attempt) {
        return current(file)
                .thenCompose(base -> publish(file, text, message, base))
                .handle((done, error) -> {
                    if (error == null) return CompletableFuture.completedFuture(done);
                    if (codeOf(error) == ErrorCode.CONFLICT && attempt < ATTEMPTS_MAX)
                        return publishLatest(file, text, message, attempt + 1);
                    return CompletableFuture.<FileRelease>failedFuture(error);
                })
                .thenCompose(result -> result);
    }

    /** Publishes a release if release {@code base} is current. A base of 0 requires that the file does not exist. */
    public CompletableFuture<FileRelease> publish(Coordinate file, Bytes text, String message, long base) {
        return session.submit(
                new FileCall(true, id -> new ClientFrame.Publish(id, file, text, message, base), timeoutNanos));
    }

    /** Rolls back to release {@code number} by publishing a new release with the same content. */
    public CompletableFuture<FileRelease> rollBack(Coordinate file, long number, String message) {
        return current(file).thenCompose(base -> {
            if (base == 0) throw new AttuneException(ErrorCode.NOT_FOUND, file + ": there is no release to undo");
            return rollBack(file, number, message, base);
        });
    }

    /** Rolls back to release {@code number} if release {@code base} is current. */
    public CompletableFuture<FileRelease> rollBack(Coordinate file, long number, String message, long base) {
        return session.submit(
                new FileCall(true, id -> new ClientFrame.RollBack(id, file, number, message, base), timeoutNanos));
    }

    /** Reads the current release. Fails with {@code NOT_FOUND} if there is none. */
    public CompletableFuture<FileRelease> read(Coordinate file) {
        return session.submit(new FileCall(false, id -> new ClientFrame.ReadFile(id, file, 0), timeoutNanos));
    }

    /** Reads release {@code number}. Fails with {@code NOT_FOUND} if there is none. */
    public CompletableFuture<FileRelease> read(Coordinate file, long number) {
        return session.submit(new FileCall(false, id -> new ClientFrame.ReadFile(id, file, number), timeoutNanos));
    }

    /** Returns the number of the current release, or 0 if there is none. */
    private CompletableFuture<Long> current(Coordinate file) {
        return read(file).handle((found, error) -> {
            if (error == null) return found.release().number();
            if (codeOf(error) == ErrorCode.NOT_FOUND) return 0L;
            throw error instanceof CompletionException known ? known : new CompletionException(error);
        });
    }

    private static ErrorCode codeOf(Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        return cause instanceof AttuneException known ? known.code() : ErrorCode.INTERNAL;
    }
}
