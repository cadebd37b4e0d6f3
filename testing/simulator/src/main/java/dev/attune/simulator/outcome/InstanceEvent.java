package dev.attune.simulator.outcome;

/**
 * One thing that a test instance did.
 *
 * @param instance {@code APPLICATION/ID}, which stays the same after a restart
 * @param value empty for an event of the process
 */
public record InstanceEvent(long millis, String instance, Kind kind, String value) {
    /** The kinds of event. */
    public enum Kind {
        /** The process has its configuration, and has registered its validator. */
        STARTED,
        STOPPED,
        CRASHED,
        FROZEN,
        THAWED,
        /** It has lost a connection, or is opening another. */
        RECONNECTING,
        /** It is subscribed again. */
        RECONNECTED,
        /** It has been without a connection for about as long as a write waits for it, although a node was up. Repeats while that lasts. */
        ABSENT,
        /** The process started with the value. The time is the beginning of its start. */
        LOADED,
        ACCEPTED,
        REJECTED,
        APPLYING,
        APPLIED,
        FAILED,
        /** The value came in a change that the instance rejected because of another value. */
        HELD_BACK,
        /** The value has ended the running process. */
        DIED,
        /** The value came in one update with another new value, which the instance rejected or failed on. */
        IN_BAD_UPDATE
    }

    String application() {
        return applicationOf(instance);
    }

    static String applicationOf(String instance) {
        return instance.substring(0, instance.indexOf('/'));
    }

    @Override
    public String toString() {
        return (millis + " " + instance + " " + kind + " " + value).strip();
    }
}
