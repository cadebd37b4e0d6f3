package dev.attune.rollout.agent;

import dev.attune.model.rollout.RestartScope;

/**
 * The facts about a subscription's client that matter for restarts.
 *
 * @param widestScope the widest scope that the client understands; {@code NONE} if it understands no directive for restarts
 * @param newProcess whether the process has had no configuration from a node yet, as opposed to reconnecting
 */
public record ClientTraits(RestartScope widestScope, boolean newProcess) {
    /** A client that takes no part in restarts. */
    public static final ClientTraits PLAIN = new ClientTraits(RestartScope.NONE, false);

    boolean knowsRestarts() {
        return widestScope != RestartScope.NONE;
    }

    RestartScope limit(RestartScope scope) {
        return widestScope.includes(scope) || scope == RestartScope.NONE ? scope : widestScope;
    }
}
