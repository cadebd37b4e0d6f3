package dev.attune.services.base.concurrent;

import java.util.function.Consumer;

/** Runs the steps of a background task so that one failure does not keep the other steps from running. */
public final class IndependentSteps {
    private IndependentSteps() {}

    /** Runs {@code step} for every item, and then throws the first failure, with the others as suppressed exceptions. */
    public static <T> void runAll(Iterable<T> items, Consumer<T> step) {
        RuntimeException first = null;
        for (T each : items) {
            try {
                step.accept(each);
            } catch (RuntimeException e) {
                if (first == null) first = e;
                else first.addSuppressed(e);
            }
        }
        if (first != null) throw first;
    }
}
