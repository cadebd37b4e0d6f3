package dev.attune.e2e.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the product with the model after a step. */
final class StepChecker {
    private final WriteModel model;
    private final Map<Integer, Observation.Row> rows = new TreeMap<>();

    StepChecker(WriteModel model) {
        this.model = model;
    }

    /** Returns the first difference. */
    Optional<String> compare(Outcome expected, Observation actual) {
        return compareResult(expected, actual.response())
                .or(() -> compareValues(actual.served()))
                .or(() -> compareDeclared(actual.declaredPool()))
                .or(this::checkCanaries)
                .or(() -> model.order.compare(actual.served()))
                .or(() -> compareHistory(actual.rows()));
    }

    private static Optional<String> compareResult(Outcome expected, Response actual) {
        if (expected.succeeds == actual.succeeded()) return Optional.empty();
        return Optional.of("result: " + (actual.succeeded() ? "success" : "refusal") + " (expected: " + expected + ")");
    }

    private Optional<String> compareValues(Map<Instance, Content> served) {
        for (Map.Entry<Instance, Content> each : served.entrySet()) {
            App app = each.getKey().app;
            Content expected = model.layers.contentOf(each.getKey());
            if (!expected.diff(each.getValue(), Set.of(app)).isEmpty())
                return Optional.of("values: " + each.getKey() + " gets "
                        + each.getValue().describe(app) + " (expected: " + expected.describe(app) + ")");
        }
        return Optional.empty();
    }

    private Optional<String> compareDeclared(int actual) {
        int expected = model.layers.declared.get(Key.POOL);
        return actual == expected
                ? Optional.empty()
                : Optional.of("declared: pool=" + actual + " (expected: " + expected + ")");
    }

    /** The product chooses the canary, but must choose one in each application that really gets the values. */
    private Optional<String> checkCanaries() {
        for (Write rollout : model.layers.rollouts)
            if (!rollout.audience.stream()
                            .map(canary -> canary.app)
                            .sorted()
                            .toList()
                            .equals(rollout.apps.stream().sorted().toList())
                    || !rollout.audience.stream()
                            .allMatch(canary -> model.layers.contentOf(canary).has(rollout.changes)))
                return Optional.of("canaries: " + rollout.audience + " (expected: one in each application that gets "
                        + rollout.changes + ")");
        return Optional.empty();
    }

    /** A row may also list the keys of a rollout that its write has stopped in another file. */
    private static boolean matches(Observation.@Nullable Row row, Write write) {
        return row != null
                && row.state() == write.state
                && row.undone() == write.isUndone()
                && row.keys().stream()
                        .filter(key -> write.apps.contains(key.app))
                        .collect(Collectors.toSet())
                        .equals(write.keys());
    }

    private Optional<String> compareHistory(List<Observation.Row> changed) {
        changed.forEach(row -> rows.put(row.step(), row));
        if (changed.stream().map(Observation.Row::step).distinct().count() < changed.size())
            return Optional.of("history: " + changed + " (expected: one row for each write)");
        for (Observation.Row row : changed)
            if (row.state() != Write.State.ROLLED_BACK && model.find(row.step()).isEmpty())
                return Optional.of("history: " + row + " (expected: no row)");
        for (Write write : model.history) {
            Observation.Row row = rows.get(write.step.number());
            Observation.Row expected =
                    new Observation.Row(write.step.number(), write.state, write.keys(), write.isUndone());
            if (!write.keys().isEmpty() && write.step.kind() != StepKind.CANARY_SET && !matches(row, write))
                return Optional.of("history: " + row + " (expected: " + expected + ")");
        }
        return Optional.empty();
    }
}
