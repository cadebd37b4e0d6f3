package dev.attune.services.instances.guards;

import dev.attune.config.settings.ProtectionGuard;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.signals.series.Reading;
import java.util.Collections;
import java.util.List;

/** Evaluates the guards of the protection once, on any node. Thread-safe; blocks. */
@FunctionalInterface
public interface GuardProbe {
    /** The probe of a node that evaluates no guards. */
    GuardProbe NONE = (_, guards) ->
            Collections.nCopies(guards.size(), new Reading(Double.NaN, 0, 0, "nobody judges rollouts here"));

    /** Returns the result of each guard's {@link GuardQuery}. A guard of all applications has one if any of them does. */
    List<Reading> read(String environment, List<ProtectionGuard> guards);

    /** Refuses new guards that cannot be evaluated. A malformed one throws {@link IllegalArgumentException}. */
    default void requireResults(String environment, List<ProtectionGuard> guards) {
        if (guards.isEmpty()) return;
        guards.forEach(each -> new GuardQuery(each).validate());
        List<Reading> results = read(environment, guards);
        for (int i = 0; i < guards.size(); i++)
            if (results.get(i).isMissing())
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "guard " + guards.get(i).name() + " cannot pass: "
                                + results.get(i).missing() + ".");
    }
}
