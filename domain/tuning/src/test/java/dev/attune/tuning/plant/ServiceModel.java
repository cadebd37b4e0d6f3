package dev.attune.tuning.plant;

import dev.attune.harness.load.Noise;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;

/** Three instances of a service with one tunable key, in virtual time. Loads and capacities are functions of the second. */
public interface ServiceModel {
    List<String> IDS = List.of("a", "b", "c");
    int STEP_SECONDS = 10;

    /** Runs one metric step with a value of the key, and returns the good responses. */
    double step(int second, double value, Report report);

    /** Receives the metrics of a step. */
    record Report(long nowMillis, Consumer<Sample> sink) {
        void gauge(String metric, String id, double level) {
            sink.accept(new Sample.Gauge(SeriesId.of(metric, id), nowMillis, level));
        }

        void count(String metric, String id, double events) {
            sink.accept(new Sample.Increase(SeriesId.of(metric, id), nowMillis, events));
        }

        void time(String metric, String id, Map<String, String> labels, double seconds, double count) {
            sink.accept(new Sample.Distribution(
                    SeriesId.of(metric, id, labels),
                    nowMillis,
                    new double[] {seconds},
                    new double[] {Math.rint(count)},
                    false));
        }
    }

    /**
     * Connection pools in front of one database, which slows down beyond its capacity. A response is good if it waits for less than
     * a second. At a capacity of 0, a lock blocks all connections.
     */
    static ServiceModel pool(
            Noise noise,
            IntToDoubleFunction load,
            IntToDoubleFunction capacity,
            double querySeconds,
            double timeoutSeconds) {
        double[] queues = new double[IDS.size()];
        double[] active = new double[IDS.size()];
        return (from, size, report) -> {
            double good = 0;
            double[] served = new double[IDS.size()];
            double[] waited = new double[IDS.size()];
            double[] timeouts = new double[IDS.size()];
            double query = querySeconds;
            for (int second = from; second < from + STEP_SECONDS; second++) {
                if (capacity.applyAsDouble(second) == 0) {
                    Arrays.fill(active, size);
                    Arrays.fill(queues, timeoutSeconds * load.applyAsDouble(second));
                    continue;
                }
                double excess = (active[0] + active[1] + active[2]) / IDS.size() / capacity.applyAsDouble(second);
                query = querySeconds * StrictMath.pow(Math.max(1, excess), 1.3);
                double rate = load.applyAsDouble(second);
                for (int i = 0; i < IDS.size(); i++) {
                    queues[i] += noise.poisson(rate);
                    double done = Math.min(queues[i], size / query);
                    active[i] = done * query;
                    timeouts[i] += Math.max(0, queues[i] - done - timeoutSeconds * rate);
                    queues[i] = Math.min(queues[i] - done, timeoutSeconds * rate);
                    double wait = Math.min(timeoutSeconds, query * queues[i] / size);
                    served[i] += done;
                    waited[i] += wait * done;
                    if (wait < 1) good += done;
                }
            }
            for (int i = 0; i < IDS.size(); i++) {
                String id = IDS.get(i);
                boolean locked = served[i] == 0;
                double wait = locked ? timeoutSeconds : 1e-4 + waited[i] / Math.max(1, served[i]);
                double requests = locked ? load.applyAsDouble(from) * STEP_SECONDS : served[i] + timeouts[i];
                report.time("hikaricp_connections_acquire_seconds", id, Map.of(), wait, requests);
                report.time("hikaricp_connections_usage_seconds", id, Map.of(), query, noise.poisson(served[i]));
                report.gauge("hikaricp_connections_active", id, active[i]);
            }
            return good;
        };
    }

    /**
     * A connection pool with so few requests that their number varies from window to window. A response is good if it gets a connection
     * within two seconds. All instances get the same requests, so the metrics are as noisy as those of one.
     */
    static ServiceModel quietPool(Noise noise, double load, double querySeconds) {
        Queue<Double> arrivals = new ArrayDeque<>();
        Queue<Double> ends = new PriorityQueue<>();
        return (second, size, report) -> {
            double served = 0;
            double timeouts = 0;
            double waited = 0;
            for (int tenth = 0; tenth < 10 * STEP_SECONDS; tenth++) {
                double now = second + tenth / 10.0;
                for (int i = noise.poisson(load / 10); i > 0; i--) arrivals.add(now);
                while (!ends.isEmpty() && ends.element() < now + 0.05) ends.remove();
                for (; !arrivals.isEmpty() && now - arrivals.element() > 2; timeouts++) arrivals.remove();
                for (; ends.size() < size && !arrivals.isEmpty(); served++) {
                    waited += now - arrivals.remove();
                    ends.add(now + querySeconds);
                }
            }
            double wait = 1e-4 + (waited + 2 * timeouts) / (served + timeouts);
            for (String id : IDS) {
                report.time("hikaricp_connections_acquire_seconds", id, Map.of(), wait, served + timeouts);
                report.time("hikaricp_connections_usage_seconds", id, Map.of(), querySeconds, served);
                report.gauge("hikaricp_connections_active", id, ends.size());
            }
            return served;
        };
    }

    /**
     * Senders with a rate limit, and a partner that refuses what exceeds its capacity. An accepted call is a good response.
     *
     * @param refusalCost the share of an accepted call's work that a refusal costs the partner
     */
    static ServiceModel rateLimit(
            Noise noise, double demand, IntToDoubleFunction capacity, double refusalCost, double usualRefusals) {
        return (second, limit, report) -> {
            double good = 0;
            for (String id : IDS) {
                double sent = Math.min(limit * STEP_SECONDS, noise.poisson(demand * STEP_SECONDS));
                double room = capacity.applyAsDouble(second) * STEP_SECONDS * (1 + 0.01 * noise.normal());
                double accepted = Math.min(sent, Math.max(0, (room - refusalCost * sent) / (1 - refusalCost)));
                accepted -= Math.min(accepted, noise.poisson(accepted * usualRefusals));
                report.time("calls_seconds", id, Map.of("status", "200"), 0.05, accepted);
                report.time("calls_seconds", id, Map.of("status", "429"), 0.01, sent - accepted);
                good += accepted;
            }
            return good;
        };
    }

    /** Workers that consume a backlog, as fast as the system downstream allows. A message is good if it waits for less than 30 seconds. */
    static ServiceModel backlog(
            Noise noise, IntToDoubleFunction load, double perWorker, IntToDoubleFunction downstream) {
        double[] lags = new double[IDS.size()];
        return (second, workers, report) -> {
            double good = 0;
            double rate = load.applyAsDouble(second);
            for (int i = 0; i < IDS.size(); i++) {
                lags[i] += noise.poisson(rate * STEP_SECONDS);
                double done = Math.min(
                        lags[i],
                        noise.poisson(Math.min(workers * perWorker, downstream.applyAsDouble(second)) * STEP_SECONDS));
                lags[i] -= done;
                if (lags[i] < 30 * rate) good += done;
                report.gauge("consumer_lag", IDS.get(i), lags[i]);
                report.count("consumed_total", IDS.get(i), done);
            }
            return good;
        };
    }

    /**
     * Caches that fill with their misses. The hit ratio is a power of the cached share of the keys, and a hit is good.
     *
     * @param scan the share of the lookups whose keys never recur
     */
    static ServiceModel cache(
            Noise noise, double lookups, double keys, double exponent, double startEntries, IntToDoubleFunction scan) {
        double[] entries = {startEntries};
        return (second, size, report) -> {
            double good = 0;
            double ratio = (1 - scan.applyAsDouble(second)) * StrictMath.pow(Math.min(1, entries[0] / keys), exponent);
            double added = lookups * STEP_SECONDS * (1 - ratio);
            double evicted = Math.max(0, entries[0] + added - size);
            entries[0] += added - evicted;
            for (String id : IDS) {
                double hits = noise.poisson(lookups * STEP_SECONDS * ratio);
                double misses = noise.poisson(added);
                report.count("adapter_caffeine_hits_total", id, hits);
                report.count("adapter_caffeine_misses_total", id, misses);
                report.count("adapter_caffeine_evictions_total", id, evicted);
                report.gauge("adapter_caffeine_size", id, entries[0]);
                report.gauge("adapter_caffeine_max", id, size);
                report.count("cache_lookups_total", id, hits + misses);
                good += hits;
            }
            return good;
        };
    }
}
