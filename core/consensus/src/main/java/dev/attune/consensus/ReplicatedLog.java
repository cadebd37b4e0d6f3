package dev.attune.consensus;

import java.util.concurrent.CompletableFuture;

/**
 * One member's interface to the replicated log. Each consensus engine implements it.
 *
 * <p>Every method may be called from any thread and, except for {@link #close}, returns at once. Futures complete on an
 * engine thread, so callbacks must not block. All failures are {@link dev.attune.model.AttuneException}s, whose code
 * gives the outcome of a proposal: {@code OUTCOME_UNKNOWN} means that it may still be applied, and every other code
 * that it was not and never will be (G4).
 */
public interface ReplicatedLog extends AutoCloseable {
    /**
     * Appends {@code command} and completes with what {@link StateMachine#apply} returned for it on this member. By
     * then it is fsynced on a majority (G5) and applied here. The array must not be empty. The log retains it, and neither side may modify it.
     *
     * <p>Only the leader accepts proposals; other members fail with NOT_LEADER. A full queue fails with OVERLOADED.
     * While this member's disk is almost full every command fails with NO_SPACE; reads and elections continue.
     */
    CompletableFuture<byte[]> propose(byte[] command);

    /**
     * Completes once this member has applied everything that any member acknowledged before the call, so that a local
     * read is linearizable (G2). Confirmed by a quorum round that starts after the call; no clock is trusted (G3).
     * Works on every member; completes with the index reached.
     */
    CompletableFuture<Long> readBarrier();

    /** Returns this member's current view of the log. */
    LogStatus status();

    /**
     * Executes one change, on the leader only, and completes when it is committed. The transport must already know the
     * member's address.
     */
    CompletableFuture<Void> changeMembership(MembershipChange change);

    /** Hands leadership to a voter that has caught up; completes when this member no longer leads. */
    CompletableFuture<Void> transferLeadership(MemberId to);

    /**
     * Writes a snapshot now, compacts the log, and completes with the snapshot's index. A failure changes nothing, and
     * the next snapshot tries again.
     */
    CompletableFuture<Long> snapshot();

    /** Stops taking part, waits for running work and releases threads and files. Idempotent. */
    @Override
    void close();
}
