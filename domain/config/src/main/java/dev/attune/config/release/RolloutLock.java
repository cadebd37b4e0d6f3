package dev.attune.config.release;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;

/**
 * The lock of a rollout or of an open checked write on a file, with the release that it delivers and the instances that already get it.
 *
 * @param rollout the number of the rollout in the file's environment, or that of the write
 * @param release the release being delivered; 0 if the file is being deleted
 * @param former the previously current release, which a rollback restores; 0 for none
 * @param cohort the instances that get the release before all others; may be empty
 */
public record RolloutLock(long rollout, long release, long former, Cohort cohort) {
    /** The numbers of checked writes start here. Those of rollouts count from 1. */
    public static final long FIRST_WRITE = 1L << 40;

    public RolloutLock {
        if (rollout < 1) throw new IllegalArgumentException("rollout: " + rollout + " (expected: >= 1)");
        if (former < 0) throw new IllegalArgumentException("former: " + former + " (expected: >= 0)");
        if (release < 0 || release == former)
            throw new IllegalArgumentException("release: " + release + " (expected: >= 0 and not " + former + ")");
    }

    /** Returns a lock with an empty cohort. */
    public static RolloutLock of(long rollout, long release, long former) {
        return new RolloutLock(rollout, release, former, Cohort.NOBODY);
    }

    /** Returns whether a checked write holds the lock. Within seconds, it ends or passes the lock on to a rollout. */
    public boolean isOfWrite() {
        return rollout >= FIRST_WRITE;
    }

    /** Returns a copy with another cohort. */
    public RolloutLock with(Cohort now) {
        return new RolloutLock(rollout, release, former, now);
    }

    void write(Encoder out) {
        out.varint(rollout).varint(release).varint(former);
        cohort.write(out);
    }

    static RolloutLock read(Decoder in) {
        return new RolloutLock(in.varint(), in.varint(), in.varint(), Cohort.read(in));
    }
}
