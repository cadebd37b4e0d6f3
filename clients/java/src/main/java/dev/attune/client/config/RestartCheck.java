package dev.attune.client.config;

import java.util.Optional;

/** Decides whether a process that a rollout has restarted is as healthy as its predecessor. Each call has a thread of its own. */
public interface RestartCheck {
    /**
     * Returns a short description of the health of this process, which is about to be restarted. The server stores and shows the text,
     * so it must contain no secret. It is ignored after 20 seconds, or if this method throws.
     */
    String describeHealth() throws InterruptedException;

    /**
     * Blocks until this process is healthy, or gives up. An exception counts as a failure.
     *
     * @param before the predecessor's {@link #describeHealth}; empty if it is unknown, as in a rollback
     * @return the reason why the restart has failed, or empty if it has succeeded
     */
    Optional<String> awaitRecovery(String before) throws InterruptedException;

    /** Returns what a successful {@link #awaitRecovery} could not check, for the rollout's result; empty if it checked everything. */
    default Optional<String> describeUnchecked(String before) {
        return before.isEmpty()
                ? Optional.of("health was not compared: it is unknown for the previous process")
                : Optional.empty();
    }
}
