package dev.attune.autopilot.imports;

import dev.attune.autopilot.signals.InstanceNames;
import dev.attune.health.work.Conventions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The PromQL for the work of one application. Names and addresses come from clients, and reach a query only through {@link #quote}.
 *
 * @param ownTimers the metrics that the application's settings name
 */
record WorkQueries(List<String> ownTimers) {
    static final String NAME = "__name__";
    static final String COUNT = "_count";
    static final String SUM = "_sum";
    static final String TOTAL = "_total";

    private static final int PROCESSES_MAX = 5_000;
    private static final int CLAIMS_MAX = 2_000;
    // VictoriaMetrics accepts 16,384 bytes by default.
    private static final int QUERY_LENGTH_MAX = 16_000;
    private static final String UNITS = "(_seconds|_milliseconds)";
    private static final String NO_QUANTILES = "quantile=\"\"";

    private Stream<String> listTimers() {
        return Stream.of(
                        Conventions.ALL.stream().map(each -> each.metric().name()),
                        Conventions.OTHER_WORK.stream().flatMap(each -> each.names().stream()),
                        ownTimers.stream())
                .flatMap(each -> each);
    }

    /** Returns queries that count the timers of each process that has the name of the application, or that of an instance. */
    List<String> findProcesses(String application, List<InstanceNames> instances) {
        String timers = NAME + "=~\"" + matchTimers(listTimers()) + "(" + COUNT + ")?\"," + NO_QUANTILES;
        String labels = Stream.concat(ScrapedProcess.LABELS.stream(), ScrapedProcess.APPLICATION_LABELS.stream())
                .distinct()
                .collect(Collectors.joining(","));
        Function<Stream<String>, String> count =
                matchers -> matchers.map(each -> "count by (" + labels + ") ({" + timers + "," + each + "})")
                        .collect(Collectors.joining(" or ", "topk(" + PROCESSES_MAX + ", ", ")"));
        List<String> claims = instances.stream()
                .flatMap(each -> Stream.of(each.names(), each.addresses(), each.connections()))
                .flatMap(Set::stream)
                .flatMap(each -> each.equals("127.0.0.1") ? Stream.of(each, "localhost") : Stream.of(each))
                .distinct()
                .limit(CLAIMS_MAX)
                .toList();
        List<String> named = ScrapedProcess.APPLICATION_LABELS.stream()
                .map(label -> label + "=~\"(?i)(.*/)?" + quote(application) + "\"")
                .toList();
        String whole = count.apply(Stream.concat(named.stream(), Stream.of(matchClaims(claims))));
        if (!claims.isEmpty() && whole.length() <= QUERY_LENGTH_MAX) return List.of(whole);
        return Stream.concat(
                        split(named, some -> count.apply(some.stream())),
                        split(claims, some -> count.apply(Stream.of(matchClaims(some)))))
                .toList();
    }

    private static String matchClaims(List<String> claims) {
        return ScrapedProcess.INSTANCE + "=~\"(?i)\\\\[?(" + matchAny(claims.stream()) + ")]?(:[0-9]+)?\"";
    }

    /**
     * Returns queries for the raw samples of some processes. They leave out the series of buckets, which are most.
     *
     * @param withCalls whether they have the counts of outgoing calls too
     */
    List<String> readSamples(List<ScrapedProcess> processes, long windowMillis, boolean withCalls) {
        List<String> names = new ArrayList<>(List.of(
                matchTimers(listTimers()) + "(" + COUNT + "|" + SUM + ")?",
                matchTimers(Stream.concat(Conventions.IN_PROGRESS.stream(), Stream.of(Conventions.READY)))));
        if (withCalls)
            names.add(matchTimers(Conventions.OUTGOING_CALLS.stream().flatMap(each -> each.names().stream())) + "("
                    + COUNT + ")?");
        return split(processes, some -> {
                    StringBuilder query =
                            new StringBuilder("{" + NAME + "=~\"" + String.join("|", names) + "\"," + NO_QUANTILES);
                    for (String label : ScrapedProcess.SHARED_LABELS) {
                        String values =
                                matchAny(some.stream().map(each -> each.labels().getOrDefault(label, "")));
                        if (!values.isEmpty()) query.append(',' + label + "=~\"" + values + '"');
                    }
                    return query + "}[" + (windowMillis / 1_000 + 1) + "s]";
                })
                .toList();
    }

    /** Returns queries for the series of a metric in which a label has one of some values. */
    static List<String> readInfo(String metric, String label, Stream<String> values) {
        return split(
                        values.filter(each -> !each.isEmpty()).distinct().toList(),
                        some -> "{" + NAME + "=\"" + metric + "\"," + label + "=~\"" + matchAny(some.stream()) + "\"}")
                .toList();
    }

    /** Returns queries that are short enough, and together cover all the items. */
    private static <T> Stream<String> split(List<T> items, Function<List<T>, String> toQuery) {
        if (items.isEmpty()) return Stream.of();
        String query = toQuery.apply(items);
        if (query.length() <= QUERY_LENGTH_MAX || items.size() == 1) return Stream.of(query);
        int half = items.size() / 2;
        return Stream.concat(split(items.subList(0, half), toQuery), split(items.subList(half, items.size()), toQuery));
    }

    /** Matches metrics in either unit, also where Prometheus has kept OpenTelemetry's dots. A native histogram has no further suffix. */
    private static String matchTimers(Stream<String> names) {
        String stems = matchAny(names.map(each -> each.replaceFirst(UNITS + "$", "")));
        return "(" + stems.replace('_', '.') + ")" + UNITS + "?";
    }

    private static String matchAny(Stream<String> texts) {
        return texts.distinct().sorted().map(WorkQueries::quote).collect(Collectors.joining("|"));
    }

    /** Returns the inside of a PromQL string whose regular expression matches only this text. */
    static String quote(String text) {
        StringBuilder quoted = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (c < 128 && (Character.isLetterOrDigit(c) || "_-:/".indexOf(c) >= 0)) quoted.append((char) c);
            else if (c == '.') quoted.append("\\\\.");
            else quoted.append("\\\\x{").append(Integer.toHexString(c)).append('}');
        });
        return quoted.toString();
    }
}
