package dev.attune.e2e.campaign.fault;

/** The kinds of fault, each for some seconds at one node unless its line says otherwise. */
public enum ProcessFaultKind {
    KILL(Needs.NOTHING, "killed (SIGKILL) and started again"),
    KILL_LEADER(Needs.NOTHING, "the same, of the one that leads"),
    KILL_ALL(Needs.NOTHING, "all nodes killed at once"),
    STOP_ALL(Needs.NOTHING, "all nodes stopped (SIGTERM), and then started again"),
    PAUSE(Needs.NOTHING, "stopped (SIGSTOP), then going on as if nothing had been"),
    CUT(Needs.NAMESPACES, "cut off from the other nodes, connections reset"),
    CUT_LINK(Needs.NAMESPACES, "cut off from only one other node, packets vanish"),
    CUT_FROM_ALL(Needs.NAMESPACES, "cut off from everybody, packets vanish"),
    ONE_WAY(Needs.NAMESPACES, "hears the others and is not heard, or the other way round"),
    SILENT(Needs.NAMESPACES, "its connections with other nodes go silent, new ones would work"),
    LOSS(Needs.NAMESPACES, "a fifth of the packets that arrive is lost"),
    FULL_DISK(Needs.NAMESPACES, "no space left on its disk"),
    STALLED_DISK(Needs.COMPILER, "its fsyncs block"),
    LOST_DISK(Needs.NOTHING, "its whole data directory is gone, and it is started with its usual command"),
    OLD_DISK(Needs.NOTHING, "its data directory is as it was some time ago"),
    CLOCK(Needs.COMPILER, "its wall clock jumps by up to an hour, either way"),
    RESTARTS(Needs.NOTHING, "all nodes restarted one after the other, as for an upgrade"),
    TRANSFER(Needs.NOTHING, "leadership handed over"),
    REPLACE(Needs.NOTHING, "a member replaced by a new one on another host"),
    COMPACT(Needs.NOTHING, "most of the history forgotten");

    private final Needs needs;
    private final String meaning;

    ProcessFaultKind(Needs needs, String meaning) {
        this.needs = needs;
        this.meaning = meaning;
    }

    /** What a machine must have for a fault. */
    public enum Needs {
        /** Works everywhere. */
        NOTHING,
        /** Namespaces of networks and mounts. */
        NAMESPACES,
        /** One for C. */
        COMPILER
    }

    public Needs needs() {
        return needs;
    }

    /** Returns whether a cluster of one node can have this fault, and survive it. */
    public boolean suitsSingleNode() {
        return switch (this) {
            case CUT,
                    CUT_LINK,
                    ONE_WAY,
                    SILENT,
                    LOST_DISK,
                    OLD_DISK,
                    TRANSFER,
                    REPLACE,
                    KILL_LEADER,
                    KILL_ALL,
                    STOP_ALL -> false;
            default -> true;
        };
    }

    /** For people. */
    public String meaning() {
        return meaning;
    }
}
