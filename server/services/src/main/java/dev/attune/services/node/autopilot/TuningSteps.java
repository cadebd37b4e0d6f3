package dev.attune.services.node.autopilot;

import dev.attune.access.Principal;
import dev.attune.model.config.Coordinate;
import java.util.Optional;

/** Lets the bake time name and take back the step of a tuning policy. Thread-safe; blocks. */
public interface TuningSteps {
    /** Returns the recent decision that gave a release to all instances at once. */
    Optional<Decided> find(Principal caller, Coordinate file, long release);

    /**
     * Reverts a decision and the later ones of its policy, as {@code attune tune revert} does. Returns false if it must stay: the policy turns a
     * feature off, a kill switch or a pin holds the key, or somebody has changed it since.
     */
    boolean takeBack(Principal caller, Decided step, String reason);
}
