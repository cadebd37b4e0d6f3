package dev.attune.autopilot.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A way in which the metrics of a service reach Prometheus. {@code $ip} and {@code $pod} differ for each instance, and {@code A|B} is B on one that fails. */
public enum ScrapeSetup {
    PLAIN(Labels.STATIC, Labels.SPRING),
    LISTENER(Labels.STATIC, "spring_kafka_listener_seconds name=bills result=success|failure"),
    SCRAPED_TWICE(Labels.STATIC, Labels.SPRING),
    FAILING_JOB(Labels.OPERATOR, Labels.HEALTHY, Labels.ARCHIVE, Labels.INVOICE),
    FAILING_JOB_WITH_HONORED_LABELS(Labels.OPERATOR, Labels.HEALTHY, Labels.ARCHIVE, Labels.INVOICE),
    FAILING_REQUESTS_BESIDE_A_JOB(Labels.OPERATOR, Labels.SPRING, Labels.ARCHIVE),
    LATE_BY_45_SECONDS(Labels.OPERATOR, Labels.SPRING),
    LATE_BY_60_SECONDS(Labels.OPERATOR, Labels.SPRING),
    FLEET_OF_500(Labels.OPERATOR, Labels.SPRING),
    POD_WITH_ITS_ADDRESS(Labels.POD + " pod_ip=$ip", Labels.SPRING),
    POD_IN_KUBE_STATE_METRICS(Labels.POD, Labels.SPRING),
    POD_IN_THE_TARGETS(Labels.POD, Labels.SPRING),
    OTLP(Labels.OTLP, "http_server_request_duration_seconds http_route=/bills http_response_status_code=200|500"),
    OTLP_WITH_DOTS(
            Labels.OTLP, "http.server.request.duration_seconds http.route=/bills http.response.status_code=200|500"),
    OTLP_WITHOUT_UNITS(Labels.OTLP, "http.server.request.duration http.route=/bills http.response.status_code=200|500"),
    NATIVE_HISTOGRAM(Labels.OPERATOR, Labels.SPRING),
    RPC_STATUS(
            Labels.OPERATOR,
            "rpc_server_call_duration_seconds rpc_system_name=grpc rpc_method=shop.Stock/Get rpc_status_code=OK|UNAUTHENTICATED"),
    GRPC_PLUGIN(
            Labels.OPERATOR, "grpc_server_call_duration_seconds grpc_method=shop.Stock/Get grpc_status=OK|INTERNAL"),
    EXPRESS(Labels.OPERATOR, "http_request_duration_seconds path=/bills status_code=200|500"),
    FLASK(Labels.OPERATOR, "flask_http_request_duration_seconds path=/bills status=200|500"),
    ECHO(Labels.OPERATOR, "echo_request_duration_seconds url=/bills code=200|500"),
    UNREADABLE_CALLS(Labels.OPERATOR, Labels.UNREADABLE),
    UNREADABLE_CALLS_BESIDE_REQUESTS(Labels.OPERATOR, Labels.HEALTHY, Labels.UNREADABLE),
    UNREADABLE_REQUESTS(Labels.OPERATOR, "http_request_duration_seconds path=/bills answer=200|500"),
    PROBES_BY_PATH(Labels.OPERATOR, "http_request_duration_seconds path=/health status_code=200"),
    PROBES_BY_GRPC(
            Labels.OPERATOR,
            "grpc_server_processing_duration_seconds service=grpc.health.v1.Health method=Check statusCode=OK"),
    PROBES_BY_OPEN_TELEMETRY(
            Labels.OPERATOR,
            "rpc_server_call_duration_seconds rpc_system_name=grpc rpc_method=grpc.health.v1.Health/Check rpc_response_status_code=OK"),
    MANY_ROUTES_ON_500(
            Labels.OPERATOR,
            IntStream.range(0, 12)
                    .mapToObj(each -> "http_server_requests_seconds status=200|500 uri=/" + each)
                    .toArray(String[]::new));

    private final String target;
    private final String timers;

    private static final class Labels {
        static final String STATIC = "job=billing instance=$ip:8080";
        static final String OPERATOR = STATIC + " service=billing endpoint=http namespace=shop pod=$pod";
        static final String POD = "job=billing instance=$pod namespace=shop pod=$pod";
        static final String OTLP = "job=shop/billing instance=uuid-of-$pod";
        static final String HEALTHY = "http_server_requests_seconds uri=/bills status=200";
        static final String SPRING = HEALTHY + "|500";
        static final String ARCHIVE = "jobs_seconds job=archive result=ok";
        static final String INVOICE = "jobs_seconds job=invoice result=ok|failed";
        static final String UNREADABLE =
                "rpc_server_call_duration_seconds rpc_system_name=grpc rpc_method=shop.Stock/Get answer=OK|INTERNAL";
    }

    ScrapeSetup(String target, String... timers) {
        this.target = target;
        this.timers = String.join(";", timers);
    }

    int countInstances() {
        return name().endsWith("500") ? 500 : 3;
    }

    int delaySeconds() {
        return name().startsWith("LATE") ? Integer.parseInt(name().replaceAll("\\D", "")) : 0;
    }

    /** Returns the value of {@code --work}. */
    String work() {
        return timers.contains("jobs_seconds") ? "jobs_seconds,result=failed,job" : "";
    }

    Map<String, String> labelTarget(String address) {
        return parse(target, address, false);
    }

    /** Returns the labels of its timers, as Prometheus stores them. */
    List<Map<String, String>> listTimers(String address, boolean fails) {
        List<Map<String, String>> all = new ArrayList<>();
        for (String each : timers.split(";", -1)) {
            Map<String, String> labels = labelTarget(address);
            parse("__name__=" + each, address, fails).forEach((name, value) -> {
                boolean isRenamed = labels.containsKey(name) && this != FAILING_JOB_WITH_HONORED_LABELS;
                labels.put(isRenamed ? "exported_" + name : name, value);
            });
            all.add(labels);
        }
        return all;
    }

    /** Returns the series that say more about a process. */
    List<Map<String, String>> listInfo(String address) {
        List<String> series = switch (this) {
            case POD_IN_KUBE_STATE_METRICS ->
                List.of(
                        "kube_pod_info job=kube namespace=shop pod=$pod pod_ip=$ip",
                        "kube_pod_info job=kube namespace=other pod=$pod pod_ip=10.9.9.9");
            case OTLP ->
                List.of(
                        "target_info " + target + " k8s_pod_name=$pod k8s_namespace_name=shop",
                        "kube_pod_info job=kube namespace=shop pod=$pod pod_ip=$ip");
            case OTLP_WITH_DOTS, OTLP_WITHOUT_UNITS -> List.of("target_info " + target + " k8s.pod.ip=$ip");
            default -> List.of();
        };
        return series.stream()
                .map(each -> parse("__name__=" + each, address, false))
                .toList();
    }

    private static Map<String, String> parse(String text, String address, boolean fails) {
        Map<String, String> labels = new HashMap<>();
        for (String each : text.replace("$ip", address)
                .replace("$pod", "billing-7d9c5b6f48-" + address.replace('.', 'x'))
                .split(" ", -1)) {
            String[] parts = each.split("[=|]", -1);
            labels.put(parts[0], parts[fails ? parts.length - 1 : 1]);
        }
        return labels;
    }
}
