package dev.attune.simulator.reach;

/** The situations that a simulation of checked writes must reach. */
public enum WriteMarker {
    RELEASED,
    RELEASED_UNCHECKED,
    REFUSED,
    REFUSED_FOR_SILENCE,
    ROLLED_BACK,
    BUSY,
    PLANNED_AGAIN,
    HANDED_OVER,
    ADOPTED_BY_LEADER,
    COMMITTED_BY_ROLLOUT,
    ROLLED_BACK_BY_ROLLOUT,
    REPLACED_BY_URGENT_WRITE,
    CAUGHT_UP_WITH_SEVERAL_WRITES,
    STARTED_WITH_OPEN_WRITE,
    SKIPPED_UPDATE,
    HELD_BACK_REJECTED_VALUE
}
