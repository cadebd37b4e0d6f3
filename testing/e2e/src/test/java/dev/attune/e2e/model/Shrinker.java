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
        for (List<Step> candidate : listSimpler(found.steps())) {
            Optional<Difference> smaller = run.apply(candidate);
            if (smaller.isPresent()) return shrink(smaller.get(), run);
        }
        return found;
    }

    /** Returns the largest cuts first. */
    private static List<List<Step>> listSimpler(List<Step> steps) {
        List<List<Step>> candidates = new ArrayList<>();
        for (int length = steps.size() / 2; length > 0; length /= 2)
            for (int from = 0; from + length < steps.size(); from += length)
                candidates.add(replace(steps, from, length, List.of()));
        for (int i = 0; i < steps.size(); i++)
            for (Step simpler : listSimpler(steps.get(i))) candidates.add(replace(steps, i, 1, List.of(simpler)));
        return candidates;
    }

    private static List<Step> listSimpler(Step step) {
        String line = step.toString();
        boolean severalKeys = step.edit().size() + step.top().size() > 1;
        return Stream.of(line.split(" ", -1))
                .filter(word -> word.startsWith("--") || (severalKeys && (word.contains("=") || word.startsWith("^"))))
                .map(word -> Step.parse(line.replace(" " + word, "")))
                .toList();
    }

    private static List<Step> replace(List<Step> steps, int from, int length, List<Step> replacement) {
        List<Step> result = new ArrayList<>(steps.subList(0, from));
        result.addAll(replacement);
        result.addAll(steps.subList(from + length, steps.size()));
        return result;
    }
}
