package dev.attune.rollout.agent;

/**
 * The facts about a subscription's client that decide which directives it gets.
 *
 * @param isSdk whether it understands restarts and dry runs, which an HTTP participant does not
 * @param newProcess whether the process has had no configuration from a node yet, as opposed to reconnecting
 */
public record ClientTraits(boolean isSdk, boolean newProcess) {
    /** An HTTP participant. */
    public static final ClientTraits PLAIN = new ClientTraits(false, false);
}
