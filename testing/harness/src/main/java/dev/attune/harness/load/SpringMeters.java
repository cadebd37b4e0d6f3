package dev.attune.harness.load;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The meters of one instance of a Spring Boot service with 60 routes, Tomcat and a HikariCP pool, as the starter reports them. It serves
 * about 30 requests a second, a third of them on its busiest route. A report has about 360 measurements. Not thread-safe.
 */
public final class SpringMeters {
    /** The key of the pool's size. */
    public static final String POOL_KEY = "spring.datasource.hikari.maximum-pool-size";

    /** With {@code -Dattune.timers=sdk}, a timer is only a histogram, without the count, sum and maximum that the starter adds. */
    private static final boolean AS_STARTER = !"sdk".equals(System.getProperty("attune.timers"));

    private static final int ROUTES = Integer.getInteger("attune.routes", 60);
    private static final double BUSIEST_PER_REPORT = 100;
    private static final double BUCKET_GROWTH = Math.log(1.05);
    private static final SortedMap<String, String> POOL = labels("pool", "HikariPool-1");
    private static final SortedMap<String, String> NONE = labels();
    private static final List<Gauge> STEADY = listSteadyGauges();

    private final SplittableRandom random;
    private final Map<Response, Timer> requests = new LinkedHashMap<>();
    private final Timer acquire = new Timer("hikaricp_connections_acquire_seconds", POOL);
    private final Timer usage = new Timer("hikaricp_connections_usage_seconds", POOL);
    private final double slowness;
    private double served;

    /** Receives the measurements of one report, on the caller's thread. It must not change the labels. */
    public interface Report {
        void gauge(String name, SortedMap<String, String> labels, double value);

        void counter(String name, SortedMap<String, String> labels, double total);

        /** Receives the observations since the previous report. */
        void histogram(String name, SortedMap<String, String> labels, double[] values, double[] counts);

        void log(String level, String text);
    }

    private record Gauge(String name, SortedMap<String, String> labels) {}

    private record Response(String uri, int status) {}

    public SpringMeters(long seed) {
        random = new SplittableRandom(seed);
        slowness = Math.exp(0.05 * random.nextGaussian());
    }

    /**
     * Serves the requests of one interval, and reports all meters.
     *
     * @param broken whether the busiest route returns only 500
     * @param poolNeeded below this size, requests wait for a connection
     */
    public void report(boolean broken, int poolSize, int poolNeeded, Report report) {
        for (int route = 0; route < ROUTES; route++) {
            String uri = "/api/v1/resource" + route + "/{id}";
            int count = (int)
                    (BUSIEST_PER_REPORT / Math.pow(route + 1, 1.2) * random.nextDouble(0.8, 1.2) + random.nextDouble());
            int failed = route > 0 ? 0 : broken ? count : random.nextInt(10) == 0 ? 1 : 0;
            serve(uri, 200, count - failed, slowness * 0.01 * (2 + route % 7));
            serve(uri, 500, failed, 0.005);
            if (route % 10 == 1) serve(uri, 404, random.nextInt(5) == 0 ? 1 : 0, 0.003);
            if (failed > 0) report.log("ERROR", "Request " + random.nextInt(100_000) + " failed");
        }
        serve("/actuator/health", 200, 2, 0.001);
        requests.values().forEach(each -> each.report(report));
        report.log("INFO", "Order " + random.nextInt(100_000) + " was shipped");

        boolean starved = poolSize < poolNeeded;
        int queries = starved ? 300 * poolSize / poolNeeded : 300;
        acquire.record(queries, starved ? 0.9 : 0.000_1);
        usage.record(queries, 0.02);
        acquire.report(report);
        usage.report(report);
        report.gauge("hikaricp_connections_active", POOL, starved ? poolSize : 2);
        report.gauge("attune_instance_ready", NONE, 1);
        report.gauge("attune_requests_in_progress", NONE, 1);
        report.gauge("adapter_hikari_max", POOL, poolSize);
        report.counter("adapter_tomcat_requests_total", NONE, served);
        report.counter("adapter_executor_completed_total", NONE, served);
        for (Gauge each : STEADY) report.gauge(each.name, each.labels, 1 + random.nextInt(100));
    }

    private void serve(String uri, int status, int count, double seconds) {
        if (count == 0) return;
        served += count;
        requests.computeIfAbsent(new Response(uri, status), this::createTimer).record(count, seconds);
    }

    private Timer createTimer(Response response) {
        String exception = response.status == 500 ? "IllegalStateException" : "none";
        SortedMap<String, String> labels = labels("error", exception, "exception", exception, "method", "GET");
        labels.put(
                "outcome",
                response.status == 200 ? "SUCCESS" : response.status == 404 ? "CLIENT_ERROR" : "SERVER_ERROR");
        labels.put("status", Integer.toString(response.status));
        labels.put("uri", response.uri);
        return new Timer("http_server_requests_seconds", labels);
    }

    private static List<Gauge> listSteadyGauges() {
        List<Gauge> all = new ArrayList<>();
        for (String what : List.of("used", "max", "committed")) {
            String name = "jvm_memory_" + what + "_bytes";
            for (String id : List.of("G1 Eden Space", "G1 Old Gen", "G1 Survivor Space"))
                all.add(new Gauge(name, labels("area", "heap", "id", id)));
            for (String id : List.of("Metaspace", "Compressed Class Space", "CodeCache"))
                all.add(new Gauge(name, labels("area", "nonheap", "id", id)));
        }
        for (String state : List.of("new", "runnable", "blocked", "waiting", "timed-waiting", "terminated"))
            all.add(new Gauge("jvm_threads_states_threads", labels("state", state)));
        for (String what : List.of("count_buffers", "memory_used_bytes", "total_capacity_bytes"))
            for (String id : List.of("direct", "mapped")) all.add(new Gauge("jvm_buffer_" + what, labels("id", id)));
        for (String what : List.of("", "_idle", "_pending", "_max", "_min"))
            all.add(new Gauge("hikaricp_connections" + what, POOL));
        String plain = """
                process_cpu_usage process_uptime_seconds process_start_time_seconds process_files_open_files process_files_max_files
                system_cpu_usage system_cpu_count system_load_average_1m disk_free_bytes disk_total_bytes
                jvm_threads_live_threads jvm_threads_daemon_threads jvm_threads_peak_threads jvm_classes_loaded_classes
                jvm_gc_live_data_size_bytes jvm_gc_max_data_size_bytes jvm_gc_overhead jvm_memory_usage_after_gc
                application_ready_time_seconds application_started_time_seconds
                tomcat_sessions_active_current_sessions tomcat_sessions_active_max_sessions tomcat_sessions_alive_max_seconds
                executor_active_threads executor_pool_size_threads executor_pool_core_threads executor_pool_max_threads
                executor_queued_tasks executor_queue_remaining_tasks
                jdbc_connections_active jdbc_connections_idle jdbc_connections_max jdbc_connections_min
                adapter_tomcat_max adapter_tomcat_active adapter_tomcat_waiting
                adapter_executor_core adapter_executor_active adapter_executor_waiting""";
        for (String name : plain.split("\\s+", -1)) all.add(new Gauge(name, NONE));
        return List.copyOf(all);
    }

    private static SortedMap<String, String> labels(String... pairs) {
        SortedMap<String, String> labels = new TreeMap<>();
        for (int i = 0; i < pairs.length; i += 2) labels.put(pairs[i], pairs[i + 1]);
        return labels;
    }

    /** A Micrometer timer with the SDK's buckets. */
    private final class Timer {
        private final String name;
        private final String countName;
        private final String sumName;
        private final String maxName;
        private final SortedMap<String, String> labels;
        private double[] recent = {};
        private double count;
        private double seconds;

        Timer(String name, SortedMap<String, String> labels) {
            this.name = name;
            this.countName = name + "_count";
            this.sumName = name + "_sum";
            this.maxName = name + "_max";
            this.labels = labels;
        }

        void record(int times, double typicalSeconds) {
            recent = new double[times];
            for (int i = 0; i < times; i++) recent[i] = Math.log(typicalSeconds) + 0.4 * random.nextGaussian();
            Arrays.sort(recent);
        }

        void report(Report report) {
            double[] values = new double[recent.length];
            double[] counts = new double[recent.length];
            int used = 0;
            double bucket = Double.NEGATIVE_INFINITY;
            for (double logarithm : recent) {
                if (Math.floor(logarithm / BUCKET_GROWTH) > bucket) {
                    bucket = Math.floor(logarithm / BUCKET_GROWTH);
                    values[used++] = Math.exp((bucket + 0.5) * BUCKET_GROWTH);
                }
                counts[used - 1]++;
                seconds += values[used - 1];
            }
            count += recent.length;
            recent = new double[0];
            report.histogram(name, labels, Arrays.copyOf(values, used), Arrays.copyOf(counts, used));
            if (!AS_STARTER) return;
            report.counter(countName, labels, count);
            report.counter(sumName, labels, seconds);
            report.gauge(maxName, labels, used == 0 ? 0 : values[used - 1]);
        }
    }
}
