package dev.attune.tuning.policy;

import dev.attune.tuning.signal.SentMetrics;
import dev.attune.tuning.verdict.GuardVerdict;
import dev.attune.tuning.verdict.Verdict;
import java.util.Optional;

/** Checks that an application sends the metrics that a guard reads. */
public final class GuardMetrics {
    private GuardMetrics() {}

    /** Returns why the guard cannot be evaluated with these metrics. */
    public static Optional<String> findProblem(GuardSpec guard, SentMetrics sent) {
        if (guard instanceof GuardSpec.Level level)
            return level.expression().selectors().stream()
                    .flatMap(each -> sent.findProblem(each).stream())
                    .findFirst();
        if (guard instanceof GuardSpec.Http && HttpMetrics.find(sent).isEmpty())
            return Optional.of(HttpMetrics.describeAbsence(sent));
        if (!(guard instanceof GuardSpec.Events events)) return Optional.empty();
        return Optional.ofNullable(events.exposure()).flatMap(sent::findProblem).or(() -> sent.findProblem(
                        events.events())
                .filter(problem -> !events.absentIsZero())
                .map(problem -> problem + "; if it appears only with the first event, add absentIsZero to the guard"));
    }

    /** Returns the verdict of a guard that would count nothing because its metrics are not sent. */
    static Optional<GuardVerdict> evaluateUnsent(GuardSpec guard, SentMetrics sent) {
        // An expression reports its own missing data, and can have a value without a metric.
        if (guard instanceof GuardSpec.Level) return Optional.empty();
        return findProblem(guard, sent)
                .map(problem -> GuardVerdict.of(guard.guard(), Verdict.INCONCLUSIVE, Double.NaN, 0, problem));
    }
}
