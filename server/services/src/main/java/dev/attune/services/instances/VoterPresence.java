package dev.attune.services.instances;

/** Whether an application has voters on this node. */
public enum VoterPresence {
    NONE,
    CONNECTED,
    /** Its last voter has just lost its connection, and did not stop on purpose. */
    RECONNECTING
}
