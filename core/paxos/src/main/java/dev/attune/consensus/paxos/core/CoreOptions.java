package dev.attune.consensus.paxos.core;

import dev.attune.consensus.MemberId;

/**
 * Settings of one core.
 *
 * @param electionMillis how long to wait for an unresponsive leader; a random delay of up to the same length is added
 * @param heartbeatMillis the interval between a leader's heartbeats; at most half of {@code electionMillis}
 * @param windowSlots the maximum number of slots that are proposed but not chosen, and of slots in flight to one
 *     follower
 * @param windowBytes the same limit in bytes
 * @param messageBytes the size limit for the entries of one message; a single larger entry is sent alone
 * @param cacheSlots the maximum number of chosen entries cached for followers that lag slightly
 * @param cacheBytes the same limit in bytes
 */
public record CoreOptions(
        MemberId self,
        long electionMillis,
        long heartbeatMillis,
        int windowSlots,
        long windowBytes,
        int messageBytes,
        int cacheSlots,
        long cacheBytes) {
    public CoreOptions {
        check("heartbeatMillis", heartbeatMillis, 1, 60_000);
        check("electionMillis", electionMillis, 2 * heartbeatMillis, 600_000);
        check("windowSlots", windowSlots, 1, 1 << 20);
        check("windowBytes", windowBytes, 1, 1L << 30);
        check("messageBytes", messageBytes, 1, 8 << 20);
        check("cacheSlots", cacheSlots, 0, 1 << 24);
        check("cacheBytes", cacheBytes, 0, 1L << 32);
    }

    private static void check(String name, long value, long min, long max) {
        if (value < min || value > max)
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + min + ".." + max + ")");
    }

    /** Ten heartbeats per election timeout, a window of 4,096 slots or 8 MiB, messages of 1 MiB, 16 MiB of cache. */
    public static CoreOptions of(MemberId self, long electionMillis) {
        return new CoreOptions(
                self, electionMillis, Math.max(1, electionMillis / 10), 4096, 8 << 20, 1 << 20, 1 << 16, 16 << 20);
    }

    /** Returns these options with other sizes of the window and the cache. */
    public CoreOptions withBytes(long window, long cache) {
        return new CoreOptions(
                self, electionMillis, heartbeatMillis, windowSlots, window, messageBytes, cacheSlots, cache);
    }
}
