package dev.attune.services.base.problems;

import java.util.List;

/** Finds the current problems of one kind. */
@FunctionalInterface
public interface ProblemSource {
    /**
     * Called every few seconds on each node, by one thread at a time. It may block, but must not need a majority: read with {@code
     * ReadLevel.STALE}. A failure, or a call that takes seconds, is listed as {@code not-checked}.
     */
    List<OpenProblem> find(long nowMillis);
}
