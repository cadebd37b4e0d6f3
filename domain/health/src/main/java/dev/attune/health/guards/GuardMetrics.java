package dev.attune.health.guards;

import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SentMetrics;
import dev.attune.signals.series.SignalQuery;
import java.util.List;
import java.util.Optional;

/** Checks that an application sends the metrics that a guard reads. */
public final class GuardMetrics {
    private GuardMetrics() {}

    /** Returns the selectors of the default guards. */
    public static List<Selector> listHttpSelectors() {
        return HttpMetrics.selectors();
    }

    /** Returns why the guard cannot be evaluated with these metrics. */
    public static Optional<String> findProblem(GuardSpec guard, SentMetrics sent) {
        if (guard instanceof GuardSpec.Level level)
            return level.expression().selectors().stream()
                    .flatMap(each -> sent.findProblem(each).stream())
                    .findFirst();
        if (guard instanceof GuardSpec.Http && HttpMetrics.find(sent).isEmpty())
            return Optional.of(HttpMetrics.describeAbsence(sent));
        if (!(guard instanceof GuardSpec.Events events)) return Optional.empty();
        return Optional.ofNullable(events.exposure())
                .flatMap(sent::findProblem)
                .or(() -> sent.findProblem(events.events())
                        .filter(problem -> !events.absentIsZero())
                        .map(problem ->
                                problem + "; if it appears only with the first event, add absentIsZero to the guard"));
    }

    /** Returns the verdict of a guard that would count nothing because its metrics are not sent. */
    static Optional<GuardVerdict> evaluateUnsent(GuardSpec guard, SentMetrics sent) {
        // An expression reports its own missing data, and can have a value without a metric.
        if (guard instanceof GuardSpec.Level) return Optional.empty();
        return findProblem(guard, sent)
                .map(problem -> GuardVerdict.of(guard.guard(), Verdict.INCONCLUSIVE, Double.NaN, 0, problem));
    }

    /** Returns the verdict of a guard some of whose series were dropped on these instances since a time. It neither passes nor fails. */
    static Optional<GuardVerdict> evaluateDropped(
            GuardSpec guard, SignalQuery query, SentMetrics sent, List<String> instances, long sinceMillis) {
        List<Selector> read = guard.selectors();
        if (guard instanceof GuardSpec.Http)
            read = HttpMetrics.find(sent)
                    .map(each -> List.of(each.all(), each.durations()))
                    .orElse(List.of());
        if (guard instanceof GuardSpec.NewErrors) read = List.of(Selector.of("log_lines_total"));
        return query.findLoss(read, instances, sinceMillis)
                .map(loss ->
                        GuardVerdict.of(guard.guard(), Verdict.INCONCLUSIVE, Double.NaN, 0, "not judged: " + loss));
    }
}
