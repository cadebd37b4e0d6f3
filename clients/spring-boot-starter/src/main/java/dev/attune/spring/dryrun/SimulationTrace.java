package dev.attune.spring.dryrun;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Everything that one part of a simulation passed to code that was not followed. If two runs have equal traces, that code gets the same
 * input in both. Not thread-safe.
 */
public final class SimulationTrace {
    private final List<Output> outputs = new ArrayList<>();

    @Nullable String failure;

    int steps;
    boolean unknownBranch;
    boolean environmentEscaped;

    private record Output(String destination, List<String> values) {}

    void record(String destination, List<String> values) {
        outputs.add(new Output(destination, values));
    }

    /** Returns the exception that ended the part. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /** Returns whether a method of a bean branched on an unknown value. */
    public boolean hasUnknownBranch() {
        return unknownBranch;
    }

    /** Returns whether code that was not followed can look up any key. */
    public boolean hasEnvironmentEscaped() {
        return environmentEscaped;
    }

    /** Returns the first code that gets different input in another run. The result contains no values. */
    public Optional<String> findDifference(SimulationTrace other) {
        for (int i = 0; i < outputs.size(); i++)
            if (i == other.outputs.size() || !outputs.get(i).equals(other.outputs.get(i)))
                return Optional.of(outputs.get(i).destination());
        return other.outputs.stream()
                .skip(outputs.size())
                .map(Output::destination)
                .findFirst();
    }
}
