package dev.attune.spring.dryrun;

import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Simulates the advice that a proxy applies around the methods of its target. */
@FunctionalInterface
public interface CallAdvice {
    /**
     * Returns the result of a call, or null if the call cannot be simulated.
     *
     * @param arguments exclude the receiver
     */
    @Nullable Object invoke(Method method, List<Object> arguments);
}
