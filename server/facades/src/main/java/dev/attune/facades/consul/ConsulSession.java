package dev.attune.facades.consul;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A session is a lease. Its id is a UUID that holds the lease's number, and whether its locked keys are deleted when it
 * ends.
 */
record ConsulSession(long lease, boolean deletes) {
    private static final long DELETES = 0x0000_0001_0000_4000L;
    private static final long RELEASES = 0x0000_0000_0000_4000L;
    // The id of a session's lease is this marker, one bit for the behavior, and random bits.
    private static final long LEASE_MARKER = 0x2c_0501;
    private static final int RANDOM_BITS = 40;

    /** A session that is never created. */
    static final ConsulSession UNKNOWN = new ConsulSession(LEASE_MARKER << (RANDOM_BITS + 1), false);

    /** Returns a session with a new lease id. */
    static ConsulSession generate(boolean deletes) {
        long kind = (LEASE_MARKER << 1) | (deletes ? 1 : 0);
        return new ConsulSession(
                (kind << RANDOM_BITS) | ThreadLocalRandom.current().nextLong(1, 1L << RANDOM_BITS), deletes);
    }

    /** Returns whether the session's settings are stored. Earlier versions created only a lease, with an unmarked id. */
    boolean hasSettings() {
        return lease >>> (RANDOM_BITS + 1) == LEASE_MARKER;
    }

    /** Returns the session with this id, or nothing for a UUID that Attune did not issue. */
    static Optional<ConsulSession> find(String id) {
        try {
            UUID uuid = UUID.fromString(id);
            long kind = uuid.getMostSignificantBits();
            if ((kind != DELETES && kind != RELEASES) || uuid.getLeastSignificantBits() == 0) return Optional.empty();
            return Optional.of(new ConsulSession(uuid.getLeastSignificantBits(), kind == DELETES));
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "Invalid session", e);
        }
    }

    static ConsulSession parse(String id) {
        return find(id).orElseThrow(() -> ConsulReplies.invalid("Invalid session"));
    }

    String id() {
        return new UUID(deletes ? DELETES : RELEASES, lease).toString();
    }
}
