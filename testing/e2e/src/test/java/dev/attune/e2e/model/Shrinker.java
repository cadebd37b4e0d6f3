package dev.attune.e2e.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Removes steps, keys and flags from a failing sequence for as long as it still fails. */
final class Shrinker {
    private Shrinker() {}

    static Difference shrink(Difference found, Function<List<Step>, Optional<Difference>> run) {
        if (found.steps().isEmpty()) return found;
        Difference best = found;
        for (StepKind kind : StepKind.values()) {
            List<Step> steps = best.steps();
            Step last = steps.get(steps.size() - 1);
            List<Step> without = steps.stream()
                    .filter(step -> step.kind() != kind || step.equals(last))
                    .toList();
            if (without.size() < steps.size()) best = run.apply(without).orElse(best);
        }
        for (int i = best.steps().size() - 1;
                i >= 0;
                i = Math.min(i, best.steps().size()) - 1) best = simplify(best, i, run);
        return best.steps().equals(found.steps()) ? best : shrink(best, run);
    }

    private static Difference simplify(Difference found, int index, Function<List<Step>, Optional<Difference>> run) {
        List<Step> steps = found.steps();
        return Stream.concat(
                        Stream.of(List.<Step>of()),
                        listSimpler(steps.get(index)).stream().map(List::of))
                .flatMap(replacement -> run.apply(replace(steps, index, replacement)).stream())
                .findFirst()
                .orElse(found);
    }

    private static List<Step> listSimpler(Step step) {
        String line = step.toString();
        boolean severalKeys = step.edit().size() + step.top().size() > 1;
        return Stream.of(line.split(" ", -1))
                .filter(word -> word.startsWith("--") || (severalKeys && (word.contains("=") || word.startsWith("^"))))
                .map(word -> Step.parse(line.replace(" " + word, "")))
                .toList();
    }

    private static List<Step> replace(List<Step> steps, int index, List<Step> replacement) {
        List<Step> result = new ArrayList<>(steps.subList(0, index));
        result.addAll(replacement);
        result.addAll(steps.subList(index + 1, steps.size()));
        return result;
    }
}
