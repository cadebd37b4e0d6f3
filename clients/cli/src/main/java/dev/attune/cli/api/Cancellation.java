package dev.attune.cli.api;

import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/**
 * The user's request to cancel the write in progress. The writing thread acts on it between two requests, so that it knows what the server has
 * stored, and ends the command with a {@link CancellationException}. Thread-safe.
 */
public final class Cancellation {
    private final Consumer<Cancellation> listen;
    private boolean listening;
    private int writes;
    private boolean requested;

    /** @param listen connects Ctrl-C to {@link #request}. It runs at the first write, so that other commands do not pay for it */
    public Cancellation(Consumer<Cancellation> listen) {
        this.listen = listen;
    }

    /** Returns false if there is nothing to cancel, or if this is the second request. The process should then end at once. */
    public synchronized boolean request() {
        if (writes == 0 || requested) return false;
        requested = true;
        return true;
    }

    synchronized boolean isRequested() {
        return requested;
    }

    /** Marks a write as in progress until {@link #end}. */
    public synchronized void begin() {
        if (!listening) listen.accept(this);
        listening = true;
        writes++;
    }

    public synchronized void end() {
        writes--;
    }

    /** Ends the command before a further request could write. */
    void requireNotRequested() {
        if (isRequested()) throw new CancellationException("The write was cancelled.");
    }

    static CancellationException describeAsTooLate(String environment, long write) {
        return new CancellationException("It is too late to cancel. To undo the write, run: attune rollback "
                + environment + " --write " + write);
    }
}
