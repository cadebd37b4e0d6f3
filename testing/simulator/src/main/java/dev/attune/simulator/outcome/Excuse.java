package dev.attune.simulator.outcome;

/**
 * The exceptions to the checker's rules. Each follows from the failure model in the guarantees, or from what a history cannot show.
 *
 * <p>A fault excuses only the writes that it overlaps, and none excuses counting an instance that failed. A frozen instance is
 * unreachable for 15 more seconds, a late vote takes over a second, and a fault of a real node lasts 20 more seconds. Even so, a write
 * must wait about five seconds for an application that is reconnecting. Except in a rollout, its response must admit a vote that a node's
 * fault has lost.
 */
public enum Excuse {
    UNREACHABLE("a write missed an instance that crashed, froze or was disconnected"),
    STARTED_OR_STOPPED("a write missed an instance that started or stopped meanwhile"),
    LATE_VOTE("a write went on without a slow instance, and said so"),
    SILENCE("a write failed because an instance did not respond"),
    NODE_FAULT("a fault of a node or its network may have lost a response"),
    LOST_GOODBYE("an instance stopped, and its last report was lost with a node or a connection"),
    URGENT_WRITE("an urgent write replaced an undecided one"),
    HELD_BACK_VALUE("the repair of a rejected value let an earlier bad value through"),
    RESTART_IN_ROLLOUT("a rollout judged a process that started during it, but not as the only proof after a death"),
    LOST_RESPONSE("the writer got no response that could be checked"),
    REPEATED_VALUE("two writes had the same value, so only content and blame were checked"),
    MERGED_WITH_ROLLOUT("a release during a rollout had the other value of the rollout's key");

    private final String meaning;

    Excuse(String meaning) {
        this.meaning = meaning;
    }

    String meaning() {
        return meaning;
    }
}
