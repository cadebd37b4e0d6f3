package dev.attune.autopilot.imports;

import dev.attune.autopilot.signals.InstanceNames;
import dev.attune.health.work.Conventions;
import dev.attune.health.work.WorkTimer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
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

    private Stream<String> listTimers() {
        return Stream.of(
                        Conventions.ALL.stream().map(each -> each.metric().name()),
                        Conventions.OTHER_WORK.stream().flatMap(each -> each.names().stream()),
                        ownTimers.stream())
                .flatMap(each -> each);
    }

    /** Returns a query that counts the timers of each process that has the name of the application, or that of an instance. */
    String findProcesses(String application, List<InstanceNames> instances) {
        String timers = NAME + "=~\"" + matchAny(listTimers().map(each -> each + COUNT)) + "\"";
        String claims = matchAny(instances.stream()
                .flatMap(each -> Stream.of(each.names(), each.addresses(), each.connections()))
                .flatMap(Set::stream)
                .flatMap(each -> each.equals("127.0.0.1") ? Stream.of(each, "localhost") : Stream.of(each))
                .distinct()
                .limit(CLAIMS_MAX));
        List<String> matchers = new ArrayList<>();
        for (String label : ScrapedProcess.APPLICATION_LABELS)
            matchers.add(label + "=~\"(?i)(.*/)?" + quote(application) + "\"");
        if (!claims.isEmpty()) matchers.add(ScrapedProcess.INSTANCE + "=~\"(?i)\\\\[?(" + claims + ")]?(:[0-9]+)?\"");
        String labels = Stream.concat(ScrapedProcess.LABELS.stream(), ScrapedProcess.APPLICATION_LABELS.stream())
                .distinct()
                .collect(Collectors.joining(","));
        return matchers.stream()
                .map(each -> "count by (" + labels + ") ({" + timers + "," + each + "})")
                .collect(Collectors.joining(" or ", "topk(" + PROCESSES_MAX + ", ", ")"));
    }

    /**
     * Returns a query for the raw samples of some processes. It leaves out the buckets, which are most of the series.
     *
     * @param withCalls whether it has the counts of outgoing calls too
     */
    String readSamples(Collection<ScrapedProcess> processes, long windowMillis, boolean withCalls) {
        List<WorkTimer> calls = withCalls ? Conventions.OUTGOING_CALLS : List.of();
        Stream<String> names = Stream.of(
                        listTimers().flatMap(each -> Stream.of(each + COUNT, each + SUM)),
                        calls.stream().flatMap(each -> each.listCounts().stream()),
                        Conventions.IN_PROGRESS.stream(),
                        Stream.of(Conventions.READY))
                .flatMap(each -> each);
        StringBuilder query = new StringBuilder("{" + NAME + "=~\"" + matchAny(names) + "\"");
        for (String label : ScrapedProcess.LABELS) {
            String values =
                    matchAny(processes.stream().map(each -> each.labels().getOrDefault(label, "")));
            if (!values.isEmpty())
                query.append(',').append(label).append("=~\"").append(values).append('"');
        }
        return query + "}[" + (windowMillis / 1_000 + 1) + "s]";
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
