package dev.attune.e2e.days;

import dev.attune.model.signal.LogLine;
import dev.attune.model.signal.Measurement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The meters and the log of one process, under the names that the starter sends. */
final class ShopMeters {
    private static final int WORKERS = 200;
    private static final int LINES_MAX = 30;

    private final SplittableRandom random;
    private final double rate;
    private final Map<Source, Timer> timers = new LinkedHashMap<>();
    private final List<LogLine> lines = new ArrayList<>();
    private double stuck;
    private double busy;
    private double refusedCalls;
    private @Nullable Moment last;

    private record Source(boolean isCall, String name, int status) {}

    private static final class Timer {
        double count;
        double seconds;
        double unreportedSeconds;
    }

    /** @param rate the usual requests per second */
    ShopMeters(SplittableRandom random, double rate) {
        this.random = random;
        this.rate = rate;
    }

    void record(Moment moment) {
        last = moment;
        stuck = moment.hanging == 0 ? 0 : Math.min(WORKERS, stuck + moment.hanging * rate);
        moment.errors.forEach(this::log);
        busy = 0;
        for (Moment.Flow each : moment.flows) busy += record(false, each);
        for (Moment.Flow each : moment.calls)
            if (moment.isBreakerOpen) refusedCalls += drawCount(each.load() * rate);
            else record(true, each);
    }

    /** Returns the seconds that the work took. Half of a duration is exponentially distributed. */
    private double record(boolean isCall, Moment.Flow flow) {
        int count = drawCount(flow.load() * rate);
        if (count == 0) return 0;
        double seconds = 0;
        for (int i = 0; i < count; i++) {
            seconds += flow.seconds() * (1 + random.nextExponential()) / 2;
            if (!isCall && flow.status() >= 500) log("exception in " + flow.route());
        }
        Timer timer = timers.computeIfAbsent(new Source(isCall, flow.route(), flow.status()), _ -> new Timer());
        timer.count += count;
        timer.unreportedSeconds += seconds;
        return seconds;
    }

    /** Arrivals are a Poisson process. */
    private int drawCount(double mean) {
        int count = 0;
        for (double due = random.nextExponential(); due < mean; due += random.nextExponential()) count++;
        return count;
    }

    private void log(String text) {
        if (lines.size() < LINES_MAX) lines.add(new LogLine(0, "ERROR", text));
    }

    void reportTo(ShopSession session) {
        if (last == null) return;
        List<Measurement> all = new ArrayList<>(List.of(gauge("attune_log_reported", Map.of(), 1)));
        double noise = StrictMath.exp(0.05 * random.nextGaussian());
        timers.forEach((source, timer) -> {
            timer.seconds += timer.unreportedSeconds * noise;
            timer.unreportedSeconds = 0;
            addTimer(
                    all,
                    source.isCall ? "http_client_requests_seconds" : "http_server_requests_seconds",
                    label(source),
                    timer);
        });
        if (!timers.isEmpty()) {
            all.add(gauge("attune_requests_in_progress", Map.of(), Math.floor(stuck) + drawCount(busy)));
            all.add(gauge("attune_instance_ready", Map.of(), 1));
        }
        if (last.hasBreaker) addBreaker(all, last.isBreakerOpen);
        session.report(all, lines);
        lines.clear();
    }

    private void addBreaker(List<Measurement> all, boolean isOpen) {
        String prefix = "resilience4j_circuitbreaker_";
        for (String state : List.of("closed", "open", "half_open"))
            all.add(gauge(
                    prefix + "state",
                    Map.of("name", Moment.CARDS, "state", state),
                    state.equals(isOpen ? "open" : "closed") ? 1 : 0));
        for (String kind : List.of("successful", "failed")) {
            Timer sum = new Timer();
            timers.forEach((source, timer) -> {
                if (!source.isCall || (source.status == 200) != kind.equals("successful")) return;
                sum.count += timer.count;
                sum.seconds += timer.seconds;
            });
            addTimer(all, prefix + "calls_seconds", Map.of("name", Moment.CARDS, "kind", kind), sum);
        }
        all.add(counter(
                prefix + "not_permitted_calls_total",
                Map.of("name", Moment.CARDS, "kind", "not_permitted"),
                refusedCalls));
    }

    private static Map<String, String> label(Source source) {
        boolean isBroken = source.status == Moment.NO_RESPONSE;
        String status = isBroken ? "CLIENT_ERROR" : Integer.toString(source.status);
        String outcome = switch (source.status / 100) {
            case 2 -> "SUCCESS";
            case 3 -> "REDIRECTION";
            case 4 -> "CLIENT_ERROR";
            case 5 -> "SERVER_ERROR";
            default -> "UNKNOWN";
        };
        Map<String, String> labels = new TreeMap<>(Map.of(
                "status", status, "outcome", outcome, "exception", isBroken ? "ResourceAccessException" : "none"));
        String[] route = source.name.split(" ", 2);
        labels.putAll(
                source.isCall
                        ? Map.of("client_name", source.name, "method", "GET", "uri", "/cards/{id}")
                        : Map.of("method", route[0], "uri", route[1]));
        return labels;
    }

    private static void addTimer(List<Measurement> all, String name, Map<String, String> labels, Timer timer) {
        all.add(counter(name + "_count", labels, timer.count));
        all.add(counter(name + "_sum", labels, timer.seconds));
    }

    private static Measurement counter(String name, Map<String, String> labels, double value) {
        return Measurement.now(name, labels, Measurement.Counter.of(value));
    }

    private static Measurement gauge(String name, Map<String, String> labels, double value) {
        return Measurement.now(name, labels, Measurement.Gauge.of(value));
    }
}
