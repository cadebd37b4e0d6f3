package dev.attune.services.delivery.rollouts;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Collection;

/** Validates guards before a rollout starts with them. Thread-safe; blocks. */
@FunctionalInterface
public interface GuardCheck {
    /** Refuses all guards, for a node that does not evaluate them. */
    GuardCheck NONE = (environment, applications, guards) -> {
        throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "guards: nobody judges rollouts here");
    };

    /**
     * Returns normally if these guards can evaluate a rollout to the instances of these applications. Fails with {@code
     * INVALID_ARGUMENT} if they cannot be parsed. Fails with {@code FAILED_PRECONDITION} if their metrics have too
     * little data yet; those metrics are retained from then on.
     */
    void check(String environment, Collection<String> applications, String guards);
}
