package dev.attune.e2e.model;

import java.util.EnumMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Counts the steps by kind and outcome, and the exceptions: cases in which the model accepts more than one behavior. */
final class RunStatistics {
    private final Map<StepKind, Map<Outcome, Long>> outcomes = new EnumMap<>(StepKind.class);
    private final Map<String, Long> exceptions = new TreeMap<>();
    private long steps;

    void count(StepKind kind, Outcome outcome) {
        outcomes.computeIfAbsent(kind, any -> new EnumMap<>(Outcome.class)).merge(outcome, 1L, Long::sum);
        steps++;
    }

    void countException(String name) {
        exceptions.merge(name, 1L, Long::sum);
    }

    long steps() {
        return steps;
    }

    @Override
    public String toString() {
        StringJoiner lines = new StringJoiner("\n").add(steps + " steps");
        outcomes.forEach((kind, counts) -> lines.add("  %-17s%s".formatted(kind, counts)));
        lines.add("Exceptions");
        exceptions.forEach((name, count) -> lines.add("  %8s  %s".formatted(count, name)));
        return lines.toString();
    }
}
