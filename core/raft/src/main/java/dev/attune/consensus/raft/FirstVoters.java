package dev.attune.consensus.raft;

import dev.attune.consensus.Membership;
import dev.attune.storage.log.DurableLog;
import java.io.IOException;

/**
 * Stores in a register of the log that a member is waiting to be added. An empty log does not show this, and a later
 * start with other command-line options would otherwise make the member bootstrap a group of its own.
 */
final class FirstVoters {
    private static final int REGISTER = 1;
    private static final byte[] WAITS = {1};

    private FirstVoters() {}

    /**
     * @param configured the voters configured for this start; ignored if the member is waiting to be added
     */
    static Membership of(DurableLog log, Membership configured) throws IOException {
        if (log.register(REGISTER) != null) return Membership.none();
        if (log.bounds().last() == 0 && configured.voters().isEmpty()) {
            log.setRegister(REGISTER, WAITS);
            log.sync();
        }
        return configured;
    }
}
