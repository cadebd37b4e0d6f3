package dev.attune.services.base.cluster;

import dev.attune.model.session.SessionProtocol;
import java.util.List;
import java.util.Optional;

/**
 * The health that a member reports about itself.
 *
 * @param appliedIndex the index of the last log entry that it has applied
 * @param revision its newest revision
 * @param stateHash the hash of its state, equal on all members at the same applied index
 * @param diskFreeBytes the free space on its data disk
 * @param diskBytes the size of that disk
 * @param version its version of Attune
 * @param instances the number of instances connected to it
 * @param format the {@link DataFormat} of its release; 0 up to release 8
 */
public record MemberHealth(
        long appliedIndex,
        long revision,
        String stateHash,
        long diskFreeBytes,
        long diskBytes,
        String version,
        int instances,
        Upkeep upkeep,
        int format) {
    /**
     * The conditions that may need an operator's attention. Times are in epoch milliseconds.
     *
     * @param clockMillis its current wall-clock time
     * @param notReady why it does not serve; empty when it does
     * @param certificateEndsMillis the earliest expiry time of its certificates; 0 without any
     * @param secretKeys the fingerprints of its encryption keys; empty when unknown
     * @param refusingHosts the number of hosts whose clients refuse this restored cluster
     * @param missingKeys the IDs of the encryption keys that current releases need and it lacks
     * @param keyFileProblem why a restart would not load its encryption keys; empty if it would
     * @param diskFull whether its disk has so little free space that it refuses writes
     */
    public record Upkeep(
            long clockMillis,
            String notReady,
            long certificateEndsMillis,
            Backups backups,
            Optional<List<String>> secretKeys,
            int refusingHosts,
            Memory memory,
            List<String> missingKeys,
            String keyFileProblem,
            boolean diskFull) {
        /** Creates the conditions of a witness, which has no encryption keys. */
        public Upkeep(long clockMillis, String notReady, long certificateEndsMillis, Backups backups) {
            this(
                    clockMillis,
                    notReady,
                    certificateEndsMillis,
                    backups,
                    Optional.empty(),
                    0,
                    Memory.UNKNOWN,
                    List.of(),
                    "",
                    false);
        }

        /** The value of {@code notReady} while a member recovers its log and has no vote. */
        public static final String REPAIRING = "its log is damaged and is being fetched from the other members";

        /** The value of {@code notReady} until a member has the writes that it missed before its start. */
        public static final String CATCHING_UP = SessionProtocol.CATCHING_UP;

        /** The value for a node that is starting, or whose version does not report these fields. */
        public static final Upkeep UNKNOWN = new Upkeep(0, "", 0, Backups.NONE);
    }

    /**
     * The status of a member's automatic backups.
     *
     * @param everyMillis the interval; 0 if they are disabled
     * @param newestMillis the time of the newest backup; 0 for none
     * @param problem why the last attempt failed; empty if it succeeded
     */
    public record Backups(long everyMillis, long newestMillis, String problem) {
        public static final Backups NONE = new Backups(0, 0, "");
    }

    /**
     * How close a member is to the limits of its heap.
     *
     * @param indexPercent the size of the key index, as a percentage of its limit
     * @param fullShares the shares of the memory budget that recently refused, dropped or evicted something
     */
    public record Memory(int indexPercent, List<String> fullShares) {
        public static final Memory UNKNOWN = new Memory(0, List.of());

        public Memory {
            fullShares = List.copyOf(fullShares);
        }
    }
}
