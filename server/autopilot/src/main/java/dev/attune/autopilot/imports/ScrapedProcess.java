package dev.attune.autopilot.imports;

import com.google.common.net.InetAddresses;
import dev.attune.autopilot.signals.InstanceNames;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process as Prometheus knows it.
 *
 * @param labels those of its series that tell processes apart
 * @param info the labels that only other series have for it, such as {@code target_info}
 */
record ScrapedProcess(SortedMap<String, String> labels, Map<String, String> info) {
    static final String INSTANCE = "instance";
    static final List<String> POD_LABELS = List.of("pod", "kubernetes_pod_name", "k8s_pod_name");

    static final List<String> ADDRESS_LABELS = List.of("pod_ip", "k8s_pod_ip", "host_ip");

    private static final String EXPORTED_INSTANCE = "exported_instance";
    private static final String EXPORTED_JOB = "exported_job";
    private static final List<String> NAME_LABELS =
            join(POD_LABELS, List.of(INSTANCE, EXPORTED_INSTANCE, "service_instance_id", "host_name", "hostname"));
    private static final List<String> ENVIRONMENT_LABELS = List.of("namespace", "env", "environment");
    // Unlike a job, these never name a group of applications.
    private static final List<String> OWN_NAME_LABELS = List.of("application", "service_name");
    private static final List<String> JOB_LABELS = join(List.of("job", EXPORTED_JOB), OWN_NAME_LABELS);

    /** The labels that tell processes apart. */
    static final List<String> LABELS = join(join(NAME_LABELS, ADDRESS_LABELS), join(JOB_LABELS, ENVIRONMENT_LABELS));

    /** The labels that all series of a process share. A timer may have a {@code job} or a {@code namespace} of its own. */
    static final List<String> SHARED_LABELS = join(NAME_LABELS, OWN_NAME_LABELS);

    /** The labels that may name an application. Some differ within a process, as {@code service} does with gRPC. */
    static final List<String> APPLICATION_LABELS =
            join(JOB_LABELS, List.of("service", "app", "app_kubernetes_io_name", "container"));

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Returns the process that a series belongs to. */
    static ScrapedProcess of(Map<String, String> seriesLabels) {
        SortedMap<String, String> own = new TreeMap<>(seriesLabels);
        own.keySet().retainAll(LABELS);
        // Unless a collector passes on the series of other processes, this is a timer's own label job.
        if (!own.containsKey(EXPORTED_INSTANCE)) own.remove(EXPORTED_JOB);
        return new ScrapedProcess(own, Map.of());
    }

    /** Returns the process with further labels. */
    ScrapedProcess withInfo(Map<String, String> further) {
        Map<String, String> all = new TreeMap<>(further);
        all.putAll(info);
        return new ScrapedProcess(labels, all);
    }

    /** Returns the value of the first of some labels that it or its info has, in lower case; empty for none. */
    String find(List<String> keys) {
        return keys.stream()
                .flatMap(each -> Stream.concat(read(labels, List.of(each)), read(info, List.of(each))))
                .findFirst()
                .orElse("");
    }

    /** Returns what each of its series has. */
    Map<String, String> selectShared() {
        Map<String, String> shared = new TreeMap<>(labels);
        shared.keySet().removeIf(each -> !SHARED_LABELS.contains(each) && !each.equals(EXPORTED_JOB));
        return shared;
    }

    /** Returns the applications that the labels of a series may name, in lower case. A job may be {@code namespace/name}. */
    static Set<String> listApplications(Map<String, String> seriesLabels) {
        return read(seriesLabels, APPLICATION_LABELS)
                .map(each -> each.substring(each.lastIndexOf('/') + 1))
                .collect(Collectors.toSet());
    }

    private static Stream<String> read(Map<String, String> labels, List<String> keys) {
        return keys.stream()
                .map(each -> labels.getOrDefault(each, "").toLowerCase(Locale.ROOT))
                .filter(each -> !each.isEmpty());
    }

    /** Returns the ids, pods and host names that its labels may hold, in lower case. */
    Set<String> listNames() {
        Set<String> names = new HashSet<>();
        Stream.concat(read(labels, NAME_LABELS), read(info, NAME_LABELS))
                .forEach(each -> names.addAll(InstanceNames.listForms(each)));
        String host = readScrapedHost();
        if (host.matches("[a-z].*")) names.addAll(List.of(host, host.replaceFirst("\\..*", "")));
        return names;
    }

    /** Returns its address, or else the host that Prometheus scrapes. Names are not resolved. */
    String readHost() {
        String host = readScrapedHost();
        String address = find(ADDRESS_LABELS);
        return address.isEmpty() || InetAddresses.isInetAddress(host) ? host : InstanceNames.normalize(address);
    }

    boolean hasAddress() {
        return InetAddresses.isInetAddress(readHost());
    }

    private String readScrapedHost() {
        String host = read(labels, List.of(INSTANCE))
                .findFirst()
                .orElse("")
                .replaceFirst("^\\[(.*)](:[0-9]+)?$|^([^:]*):[0-9]+$", "$1$3");
        return host.equals("localhost") ? "127.0.0.1" : InstanceNames.normalize(host);
    }

    /** Returns whether both are known to be scraped on different ports. */
    boolean hasOtherPortThan(ScrapedProcess other) {
        return !readPort().isEmpty()
                && !other.readPort().isEmpty()
                && !readPort().equals(other.readPort());
    }

    private String readPort() {
        return labels.getOrDefault(INSTANCE, "").replaceFirst("(?s)^(?:.*:([0-9]+)|.*)$", "$1");
    }

    boolean isIn(String environment) {
        return read(labels, ENVIRONMENT_LABELS).anyMatch(environment::equalsIgnoreCase);
    }

    /** Returns whether it states its own name, and may share its address with other applications. */
    boolean isNamedOutsidePod() {
        return read(labels, OWN_NAME_LABELS).findAny().isPresent()
                && read(labels, POD_LABELS).findAny().isEmpty();
    }

    /** Returns what stays the same if several jobs scrape the process. */
    List<String> listOrigin() {
        return read(labels, SHARED_LABELS).distinct().toList();
    }

    /** Returns its name for messages. */
    String describe() {
        return read(labels, NAME_LABELS).findFirst().orElse("?").replaceAll("[^\\w.:\\[\\]/-]", "?");
    }
}
