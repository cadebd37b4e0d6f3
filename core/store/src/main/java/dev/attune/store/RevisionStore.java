package dev.attune.store;

import dev.attune.model.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Stores the state machine's values by revision. The ordered key index stays in memory above it.
 *
 * <p>Revision 0 holds the state machine's own small records (applied index, leases, request ids), which are committed
 * together with the data. Only the thread that owns the state calls {@link #put}, {@link #commit}, {@link #freeze} and
 * {@link #clear}. Any thread may call {@link #get} and {@link #scan}, even while the owner writes. An exception from
 * any method is fatal to the member.
 */
public interface RevisionStore extends AutoCloseable {
    /**
     * Sets the record at (revision, sub), or removes it when {@code record} is null; {@code sub} counts the changes of
     * one revision from 0.
     */
    void put(long revision, int sub, @Nullable Bytes record);

    /** The record at (revision, sub), or null when there is none. */
    @Nullable Bytes get(long revision, int sub);

    /** Visits records with {@code fromRevision <= revision < toRevision} in order, until the visitor returns false. */
    void scan(long fromRevision, long toRevision, Visitor visitor);

    /** Commits a batch atomically. It does not fsync: batches that a crash loses are applied again from the log. */
    void commit();

    /** Reclaims some of the space of removed records, in a short time. Called periodically between batches. */
    default void reclaim() {}

    /** Returns a view of the last commit, which later commits do not affect. */
    View freeze();

    /** Removes everything, as the start of a restore. */
    void clear();

    @Override
    void close();

    /** Receives the records of a scan. */
    @FunctionalInterface
    interface Visitor {
        /** Returns whether to continue the scan. */
        boolean visit(long revision, int sub, Bytes record);
    }

    /** A frozen view; readable from any one thread at a time; closed exactly once. */
    interface View extends AutoCloseable {
        /** Visits every record in order, those at revision 0 first. */
        void scan(Visitor visitor);

        @Override
        void close();
    }
}
