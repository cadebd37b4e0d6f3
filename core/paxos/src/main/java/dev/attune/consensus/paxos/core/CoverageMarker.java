package dev.attune.consensus.paxos.core;

/** States worth reaching in tests. */
public enum CoverageMarker {
    /** A new leader proposed an earlier ballot's value again. */
    VALUE_PROPOSED_AGAIN,
    /** A promise took more than one message. */
    PROMISE_PAGED,
    /** A probing member learned of chosen entries that it lacked. */
    PROBER_LEARNT,
    /** A member without a leader was notified, without probing, of chosen entries that it lacked. */
    TOLD_BY_AN_ONLOOKER,
    /** A proposer in phase 1 had to learn chosen entries first. */
    PROPOSER_LEARNT_FIRST,
    /** A proposer met an undecided configuration and ran phase 1 again under it. */
    PHASE1_REPEATED_FOR_CONFIGURATION,
    /** A chosen configuration did not follow the active one, and was ignored. */
    CONFIGURATION_VOID,
    /** A leader stepped down with entries it had proposed and that were not chosen yet. */
    STEPPED_DOWN_WITH_OPEN_ENTRIES,
    /** A leader stepped down because it lost contact with a quorum. */
    STEPPED_DOWN_WITHOUT_QUORUM,
    /** A leader stepped down because the active configuration does not include it. */
    LEADER_REMOVED,
    /** A leader learnt that an acceptor had promised a higher ballot. */
    LEADER_REFUSED,
    /** An acceptor refused a ballot of the round it had promised to another owner. */
    SAME_ROUND_REFUSED,
    /** A probe was denied, because a leader was alive or the voter was being repaired. */
    PROBE_DENIED,
    /** An acceptor replaced what it had accepted in a lower ballot. */
    ENTRY_REPLACED,
    /** An acceptor received entries after a gap. */
    ACCEPT_TOO_EARLY,
    /** A leader resent entries to a follower. */
    ENTRIES_SENT_AGAIN,
    /** The window was full and proposals waited. */
    WINDOW_FULL,
    /** A read was confirmed for a follower. */
    FOLLOWER_READ_CONFIRMED,
    /** A read failed because its leader stepped down. */
    READ_DROPPED,
    /** Leadership was handed over. */
    TRANSFERRED,
    /** A leadership transfer timed out. */
    TRANSFER_ABANDONED,
    /** A leader proposed no-ops, so that a member under repair can learn the outcome of open slots. */
    FILLED_FOR_REPAIR,
    /** A member that had lost data regained its vote. */
    REPAIRED,
    /** A snapshot was installed ahead of the log. */
    SNAPSHOT_INSTALLED,
    /** A snapshot was installed while a configuration was undecided in the log. */
    SNAPSHOT_INSTALLED_DURING_CHANGE,
    /** A witness compacted entries that all other voters have. */
    WITNESS_TRIMMED,
    /** A witness continued after a snapshot without fetching it. */
    WITNESS_SKIPPED_SNAPSHOT
}
