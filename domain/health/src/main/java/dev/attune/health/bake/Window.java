package dev.attune.health.bake;

import dev.attune.health.work.Period;
import dev.attune.health.work.Work;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The newest steps after a write, in up to three parts. A symptom counts only if each part shows it, which a burst does not.
 *
 * @param parts oldest first
 */
record Window(List<List<Period>> parts) {
    private static final int PARTS = 3;

    /**
     * Returns the shortest window that ends now, lasts long enough and has enough events. It is empty if there is none, or if a part has no event.
     *
     * @param stepsMin at least {@code stepsPerReport}
     * @param events counts the events of one step
     */
    static Optional<Window> find(
            List<Period> steps, int stepsPerReport, int stepsMin, double eventsMin, ToDoubleFunction<Period> events) {
        double count = 0;
        for (int length = 1; length <= steps.size(); length++) {
            count += events.applyAsDouble(steps.get(steps.size() - length));
            if (length < stepsMin || count < eventsMin) continue;
            return Optional.of(split(
                            steps.subList(steps.size() - length, steps.size()),
                            Math.min(PARTS, length / stepsPerReport)))
                    .filter(found -> found.parts.stream()
                            .allMatch(part -> part.stream().mapToDouble(events).sum() > 0));
        }
        return Optional.empty();
    }

    private static Window split(List<Period> steps, int count) {
        return new Window(IntStream.range(0, count)
                .mapToObj(i -> steps.subList(steps.size() * i / count, steps.size() * (i + 1) / count))
                .toList());
    }

    /** Returns whether each part meets a condition. */
    boolean holds(Predicate<Period> condition) {
        return parts.stream().map(Period::sum).allMatch(condition);
    }

    /** Returns whether the work of an operation meets a condition in each part. */
    boolean holds(String operation, Predicate<Work> condition) {
        return parts.stream().allMatch(part -> condition.test(Period.total(part, each -> each.get(operation))));
    }

    Period sum() {
        return Period.sum(steps());
    }

    Period sumLastPart() {
        return Period.sum(parts.get(parts.size() - 1));
    }

    List<Period> steps() {
        return parts.stream().flatMap(List::stream).toList();
    }

    /**
     * Returns how many steps ago the harm had begun at the latest: by the end of the first part, or in an earlier step from which on it is plain.
     *
     * @param isPlain whether one step alone shows the harm
     */
    int countStepsSinceOnset(Predicate<Period> isPlain) {
        List<Period> first = parts.get(0);
        int onset = first.size() - 1;
        while (onset > 0 && isPlain.test(first.get(onset)) && isPlain.test(first.get(onset - 1))) onset--;
        return steps().size() - 1 - onset;
    }
}
