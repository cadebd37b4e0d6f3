package dev.attune.autopilot.imports;

import dev.attune.autopilot.prometheus.RawSeries;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the addresses of processes whose series have only a name. Clients of Apollo and Nacos are known only by their address.
 *
 * @param select runs queries
 * @param targets lists the labels of the scrape targets, each with its address
 */
record AddressSearch(Function<List<String>, List<RawSeries>> select, Supplier<List<RawSeries>> targets) {
    private static final List<String> NAMESPACE_LABELS = List.of("namespace", "k8s_namespace_name");
    private static final List<String> INFO_LABELS =
            List.of("k8s_pod_name", "k8s_namespace_name", "k8s_pod_ip", "host_name", "host_ip");
    private static final List<String> POD_IP = List.of("pod_ip");

    /** Returns the same processes with what OTLP's resources, kube-state-metrics and the list of targets say about them. */
    <T> Map<ScrapedProcess, T> complete(Map<ScrapedProcess, T> processes) {
        Map<ScrapedProcess, T> extended = extend(extend(processes, this::readResources), this::readPods);
        return extend(extended, _ -> joinByInstance(targets.get(), POD_IP));
    }

    private interface InfoMetric extends Function<ScrapedProcess, Map<String, String>> {}

    private static <T> Map<ScrapedProcess, T> extend(
            Map<ScrapedProcess, T> processes, Function<List<ScrapedProcess>, InfoMetric> source) {
        List<ScrapedProcess> lacking =
                processes.keySet().stream().filter(each -> !each.hasAddress()).toList();
        if (lacking.isEmpty()) return processes;
        InfoMetric info = source.apply(lacking);
        Map<ScrapedProcess, T> extended = new HashMap<>();
        processes.forEach(
                (each, value) -> extended.put(each.hasAddress() ? each : each.withInfo(info.apply(each)), value));
        return extended;
    }

    private InfoMetric readResources(List<ScrapedProcess> processes) {
        Stream<String> instances = processes.stream().map(each -> each.labels().getOrDefault("instance", ""));
        return joinByInstance(select.apply(WorkQueries.readInfo("target_info", "instance", instances)), INFO_LABELS);
    }

    private static InfoMetric joinByInstance(List<RawSeries> series, List<String> wanted) {
        Map<List<String>, List<RawSeries>> byInstance =
                series.stream().collect(Collectors.groupingBy(each -> identify(each.labels())));
        return process -> agree(byInstance.getOrDefault(identify(process.labels()), List.of()), wanted);
    }

    private static List<String> identify(Map<String, String> labels) {
        Map<String, String> own = ScrapedProcess.of(labels).labels();
        return Stream.of("job", "instance", "exported_job", "exported_instance", "namespace")
                .map(own::get)
                .map(String::valueOf)
                .toList();
    }

    private InfoMetric readPods(List<ScrapedProcess> processes) {
        Stream<String> names = processes.stream().flatMap(each -> each.listNames().stream());
        Map<String, List<RawSeries>> byPod = select.apply(WorkQueries.readInfo("kube_pod_info", "pod", names)).stream()
                .collect(Collectors.groupingBy(each -> each.labels().getOrDefault("pod", "")));
        return process -> {
            String namespace = process.find(NAMESPACE_LABELS);
            List<RawSeries> pods = process.listNames().stream()
                    .flatMap(each -> byPod.getOrDefault(each, List.of()).stream())
                    .filter(each -> namespace.isEmpty()
                            || namespace.equals(each.labels().get("namespace")))
                    .toList();
            return agree(pods, POD_IP);
        };
    }

    /** Returns the labels for which the series have exactly one value. */
    private static Map<String, String> agree(Collection<RawSeries> series, List<String> wanted) {
        Map<String, String> agreed = new HashMap<>();
        for (String label : wanted) {
            Set<String> values = series.stream()
                    .map(each -> each.readOwnLabels().getOrDefault(label, ""))
                    .filter(each -> !each.isEmpty())
                    .collect(Collectors.toSet());
            if (values.size() == 1) agreed.put(label, values.iterator().next());
        }
        return agreed;
    }
}
