package dev.attune.consensus;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * The replicated state machine. The same commands in the same order give the same state on every member (G8).
 *
 * <p>The engine calls {@link #apply}, {@link #freeze} and {@link #restore} from one thread at a time, never
 * concurrently with each other. An exception from any of them is fatal to the member: it stops rather than diverge.
 */
public interface StateMachine {
    /**
     * The index of the last entry in the state, 0 for none. Read once at start: entries up to it are not applied again.
     */
    long appliedIndex();

    /**
     * Applies committed entries in log order and returns one result for each. Total and deterministic: a malformed
     * command yields an error result, never an exception. Entries at or below {@link #appliedIndex()} are skipped by
     * the engine.
     */
    List<byte[]> apply(List<Committed> batch);

    /**
     * Returns a consistent view of the current state. This is cheap, because another thread writes the view later. An
     * {@link dev.attune.model.AttuneException} means that no view is available now, for example for lack of disk space.
     * It is not fatal: the engine retries later.
     */
    Frozen freeze();

    /** Replaces the whole state by what {@link Frozen#writeTo} wrote on some member. */
    void restore(InputStream snapshot) throws IOException;

    /** Returns the approximate size of a snapshot in bytes; 0 if it is negligible. Called between batches. */
    default long stateBytes() {
        return 0;
    }

    /** Reports that this member gained or lost leadership. Called from an engine thread; must not block. */
    void leadershipChanged(boolean leading, long term);

    /**
     * One committed command.
     *
     * @param index its position; rises but may leave gaps, which the engine uses for itself
     */
    record Committed(long index, long term, byte[] command) {}

    /** A consistent view that stays readable while newer entries are applied. Closed exactly once. */
    interface Frozen extends AutoCloseable {
        /** The index of the last entry in the view. */
        long index();

        /** Writes the view. The stream adds checksums and an end marker. */
        void writeTo(OutputStream out) throws IOException;

        @Override
        void close();
    }
}
