package dev.attune.health.guards;

import static dev.attune.health.work.WorkOutcome.ABANDONED;
import static dev.attune.health.work.WorkOutcome.DONE;
import static dev.attune.health.work.WorkOutcome.FAILED;
import static dev.attune.health.work.WorkOutcome.REDIRECTED;
import static dev.attune.health.work.WorkOutcome.UNAVAILABLE;
import static dev.attune.health.work.WorkOutcome.UNKNOWN;

import dev.attune.health.work.Convention;
import dev.attune.health.work.Conventions;
import dev.attune.health.work.WorkOutcome;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SentMetrics;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.StepTotals;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The series of one {@link Convention}, by the outcomes that guards compare.
 *
 * @param all the counts of the requests, without probes
 * @param durations the sums of their durations; the same selector if that is a histogram
 * @param byRoute whether the routes are compared one by one, so that the test of all durations need not stand in for that
 */
record HttpMetrics(Convention convention, Selector all, Selector durations, boolean byRoute) {

    private static final String ABSENT =
            "no instance has sent http_server_requests_seconds, http_server_request_duration_seconds or http_request_duration_seconds"
                    + "; they need Spring Boot Actuator, OpenTelemetry or a Prometheus client, and a first request; name another metric with attune metrics settings --requests";

    private static final List<HttpMetrics> USUAL =
            Conventions.ALL.stream().flatMap(each -> listForms(each).stream()).toList();

    /** Returns the metrics of a histogram with buckets, and of one without. */
    private static List<HttpMetrics> listForms(Convention convention) {
        return List.of(
                new HttpMetrics(convention, convention.select(""), convention.select(""), false),
                new HttpMetrics(convention, convention.select("_count"), convention.select("_sum"), false));
    }

    private Selector select(WorkOutcome first, WorkOutcome... others) {
        return all.where(convention.testFor(first, others));
    }

    /** Returns the requests that are neither refused nor errors, which are often much faster than real work. */
    Selector timed() {
        return select(DONE, REDIRECTED, ABANDONED, UNKNOWN);
    }

    /** Reads the durations of the {@link #timed} requests, in seconds. */
    StepTotals readSeconds(Function<Selector, StepTotals> read) {
        return read.apply(durations.where(timed().test())).scaleSums(convention.unitSeconds());
    }

    /** Returns the mean duration of the {@link #timed} requests of some instances; NaN without any. */
    double measureSeconds(SignalQuery query, List<String> instances, long[] ends) {
        StepTotals seconds = readSeconds(query::totals);
        StepTotals requests = query.totals(timed());
        return LongStream.of(ends)
                        .mapToDouble(end -> seconds.sumAll(instances, end))
                        .sum()
                / LongStream.of(ends)
                        .mapToDouble(end -> requests.countAll(instances, end))
                        .sum();
    }

    HttpMetrics withRoutes() {
        return new HttpMetrics(convention, all, durations, true);
    }

    /** The requests of one operation with one outcome. */
    record Group(String operation, WorkOutcome outcome) {}

    Group findGroup(Map<String, String> labels) {
        return new Group(convention.nameOperation(labels), convention.classify(labels));
    }

    /** Returns what separates requests of different usual durations. */
    Object findDurationKey(Map<String, String> labels) {
        String route = labels.getOrDefault(convention.metric().routeLabel(), "");
        return byRoute ? List.of(route, findGroup(labels)) : route;
    }

    /** Returns the application's own request metric, or else the first convention that it uses. */
    static Optional<HttpMetrics> find(SentMetrics sent) {
        return find(sent, false);
    }

    /** Returns the metric that names the routes of a gateway. */
    static Optional<HttpMetrics> findBreakdown(SentMetrics sent) {
        return find(sent, true);
    }

    private static Optional<HttpMetrics> find(SentMetrics sent, boolean isBreakdown) {
        List<HttpMetrics> usable =
                sent.requests().map(Conventions::describe).map(HttpMetrics::listForms).orElse(USUAL).stream()
                        .filter(each -> each.convention.isBreakdown() == isBreakdown
                                && each.hasLabel(sent, each.convention.metric().statusLabel()))
                        .toList();
        return usable.stream()
                .filter(each -> each.all.metric().equals(usable.get(0).all.metric()))
                .min(Comparator.comparing(
                        each -> !each.hasLabel(sent, each.convention.metric().routeLabel())));
    }

    private boolean hasLabel(SentMetrics sent, String label) {
        return sent.labelsByMetric().getOrDefault(all.metric(), List.of()).contains(label);
    }

    /** Returns why {@link #find} finds nothing. */
    static String describeAbsence(SentMetrics sent) {
        return sent.requests()
                .flatMap(own -> sent.findProblem(Selector.parse(own.name() + "{" + own.statusLabel() + "=~'5..'}")))
                .orElse(ABSENT);
    }

    /** Returns the series that the guards may read, in any convention. */
    static List<Selector> selectors() {
        return USUAL.stream()
                .flatMap(each -> Stream.of(each.all, each.durations))
                .distinct()
                .toList();
    }

    /** Returns the counting guard that a check of HTTP errors stands for. Returns any other guard as it is. */
    GuardSpec resolve(GuardSpec guard) {
        return guard instanceof GuardSpec.Http http && http.aspect() == GuardSpec.Http.Aspect.ERRORS
                ? new GuardSpec.Events(guard.guard(), select(UNAVAILABLE, FAILED), all, false)
                : guard;
    }

    static GuardSpec resolve(GuardSpec guard, SentMetrics sent) {
        return guard instanceof GuardSpec.Http
                ? find(sent).map(each -> each.resolve(guard)).orElse(guard)
                : guard;
    }
}
