package dev.attune.health.bake;

import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds harm that has failed a test of a write, and returns with its release. The second test may just have missed it. */
final class Relapse {
    private static final int ERROR_LINES_MIN = 5;

    private Relapse() {}

    /** @param steps the evidence since the release */
    static Optional<Sighting> find(BakedChange write, Reference reference, TrafficLog log, List<Period> steps) {
        WriteFacts.Failure failure = write.facts.failure();
        if (failure == null) return Optional.empty();
        List<String> canaries = failure.canaries();
        return Stream.of(Thresholds.SURE, Thresholds.REPORTED)
                .flatMap(each -> Comparison.compare(Observed.on(canaries, steps), reference, each).stream())
                .filter(each -> each.harm().kind().isOwn() && !each.harm().mayBeHarmless())
                .findFirst()
                .map(each -> Sighting.of(each.harm().limitTo(canaries), log.step() - 1 - each.stepsSinceOnset()))
                .or(() -> findError(write, failure, log, steps).map(each -> Sighting.of(each, write.step + 1)))
                .map(each -> each.naming(write.number));
    }

    /** Returns an error that first appeared in the failed test, and has come with the release. */
    private static Optional<Harm> findError(
            BakedChange write, WriteFacts.Failure failure, TrafficLog log, List<Period> steps) {
        List<Period> before = Trend.readSteps(log, write.step - TrafficLog.MINUTE_STEPS, write.step);
        return steps.stream()
                .flatMap(each -> each.newErrors().keySet().stream())
                .distinct()
                .filter(each -> log.errors().isNewSince(each, failure.fromStep())
                        && !log.errors().isNewSince(each, failure.untilStep() + 1))
                .flatMap(each -> {
                    long lines = countLines(steps, each);
                    boolean isBack = lines >= ERROR_LINES_MIN
                            && steps.size() >= TrafficLog.MINUTE_STEPS
                            && lines * before.size() > 2 * countLines(before, each) * steps.size();
                    return Optional.of(new Harm(Symptom.NEW_ERROR, each, List.of(), 0, lines, lines, false))
                            .filter(_ -> isBack)
                            .stream();
                })
                .findFirst();
    }

    private static long countLines(List<Period> steps, String template) {
        return steps.stream()
                .mapToLong(each -> each.newErrors().getOrDefault(template, 0))
                .sum();
    }
}
