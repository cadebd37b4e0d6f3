package dev.attune.tuning.plant;

import static dev.attune.tuning.plant.ExecutorModel.UNLIMITED;

import dev.attune.harness.load.Noise;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;

/**
 * One hour of a service with a policy. The seed chooses the sizes, loads, periods and service times.
 *
 * @param spec the fields of the policy, without its envelope
 * @param fixedMax the highest fixed value to compare with; a rate limit must not exceed its declared value
 * @param recoverySecond when an incident ends; 0 without one
 * @param models creates the service; each one gets the same load
 */
public record Scenario(
        String spec, int declared, int low, int high, int fixedMax, int recoverySecond, Supplier<ServiceModel> models) {
    public static final int SECONDS = 3_600;

    private static final String POOL = "preset: connection-pool";
    private static final String REFUSALS =
            "key: k, goal: {metric: 'ratio(calls_seconds{status=\"429\"}, calls_seconds, 20s)', below: 5%";
    private static final String HITS =
            "key: k, goal: {metric: 'ratio(adapter_caffeine_hits_total, cache_lookups_total, 30s)', above: 90%, helps: higher}";

    /** The kinds of scenarios. */
    public enum Kind {
        PEAKS(false),
        PEAKS_BEYOND_THE_POOL(true),
        POOL_TOO_SMALL(true),
        SATURATION(false),
        SATURATION_AND_POOL_TOO_SMALL(true),
        RATE_LIMIT(true),
        BACKLOG(true),
        CACHE_GOAL(true),
        // It stops at its hit ratio of 90%, and the best fixed size reaches 100%.
        CACHE_PRESET(false),
        RATE_LIMIT_WITHOUT_DIRECTION(false),
        BACKLOG_WITHOUT_DIRECTION(false),
        BACKLOG_PEAKS(true),
        BACKLOG_STALL(true),
        // The backlog that builds up while the workers double drains slowly.
        BACKLOG_OVERLOAD(false),
        CACHE_GOAL_OUT_OF_REACH(true),
        LOCK_AND_POOL_TOO_SMALL(true),
        RATE_LIMIT_COLLAPSE(true),
        RATE_LIMIT_IN_LARGE_STEPS(true),
        // The limit falls when the throttling is almost over.
        RATE_LIMIT_SHORT_INCIDENTS(false),
        BACKLOG_WITH_THROUGHPUT(true),
        BACKLOG_STUCK_WITH_THROUGHPUT(true),
        // The declared size is the best one, and every trial costs responses.
        CONTENTION(false),
        CONTENTION_SHORT_QUEUE(false),
        CONTENTION_SHORT_QUEUE_AND_MAX_SIZE(false),
        CONTENTION_LONG_QUEUE(false),
        EXECUTOR_TOO_SMALL_LONG_QUEUE(true),
        QUIET_POOL_TOO_SMALL(true);

        /** Whether the policy is expected to come near the best fixed value. */
        final boolean improves;

        Kind(boolean improves) {
            this.improves = improves;
        }
    }

    public String policyText() {
        return "kind: TuningPolicy\nmetadata: {name: p, app: orders}\nspec: {mode: auto, envelope: [" + low + ", "
                + high + "], " + spec + "}";
    }

    public static Scenario of(Kind kind, long seed) {
        Noise random = new Noise(seed * 100 + kind.ordinal());
        return switch (kind) {
            case PEAKS -> peaks(random, seed, between(random, 0.7, 0.95));
            case PEAKS_BEYOND_THE_POOL -> peaks(random, seed, between(random, 1.2, 2.5));
            case POOL_TOO_SMALL -> {
                IntToDoubleFunction usage = rise(random, between(random, 0.4, 0.8), between(random, 1.3, 3));
                yield pool(random, seed, usage, second -> 100, 0);
            }
            case SATURATION -> saturation(random, seed, between(random, 0.5, 0.85));
            case SATURATION_AND_POOL_TOO_SMALL -> saturation(random, seed, between(random, 1.2, 1.8));
            case RATE_LIMIT -> rateLimit(random, seed, ", helps: lower}");
            case RATE_LIMIT_WITHOUT_DIRECTION -> rateLimit(random, seed, "}");
            case LOCK_AND_POOL_TOO_SMALL -> lock(random, seed);
            case RATE_LIMIT_COLLAPSE -> collapse(random, seed);
            case RATE_LIMIT_IN_LARGE_STEPS -> smallLimit(random, seed);
            case RATE_LIMIT_SHORT_INCIDENTS -> shortThrottling(random, seed);
            case BACKLOG,
                    BACKLOG_WITH_THROUGHPUT,
                    BACKLOG_STUCK_WITH_THROUGHPUT,
                    BACKLOG_PEAKS,
                    BACKLOG_STALL,
                    BACKLOG_WITHOUT_DIRECTION -> backlog(random, seed, kind);
            case BACKLOG_OVERLOAD -> overload(random, seed);
            case CACHE_GOAL_OUT_OF_REACH -> scannedCache(random, seed);
            case CACHE_PRESET -> cache(random, seed, "preset: cache-size");
            case CACHE_GOAL -> cache(random, seed, HITS);
            case CONTENTION -> contention(random, seed, UNLIMITED, UNLIMITED);
            case CONTENTION_SHORT_QUEUE -> contention(random, seed, (int) between(random, 30, 80), UNLIMITED);
            case CONTENTION_SHORT_QUEUE_AND_MAX_SIZE -> contention(random, seed, (int) between(random, 30, 80), 16);
            case CONTENTION_LONG_QUEUE -> contention(random, seed, (int) between(random, 400, 1_000), UNLIMITED);
            case EXECUTOR_TOO_SMALL_LONG_QUEUE -> {
                IntToDoubleFunction load = rise(random, 4, between(random, 9, 12));
                yield executor(() -> new ExecutorModel(new Noise(seed), load, 32, 5_000, UNLIMITED));
            }
            case QUIET_POOL_TOO_SMALL -> {
                double load = between(random, 6.5, 7.5);
                yield new Scenario(POOL, 2, 2, 40, 40, 0, () -> ServiceModel.quietPool(new Noise(seed), load, 0.6));
            }
        };
    }

    /** An executor runs at 80 to 90% of its capacity, with a burst of 30 seconds every 6 to 15 minutes. */
    private static Scenario contention(Noise random, long seed, int queueCapacity, int maxSize) {
        double usual = between(random, 3.2, 3.6);
        int period = (int) between(random, 360, 900);
        IntToDoubleFunction load = second -> second % period >= period - 30 ? 4.4 : usual;
        return executor(() -> new ExecutorModel(new Noise(seed), load, 4, queueCapacity, maxSize));
    }

    static Scenario executor(Supplier<ServiceModel> models) {
        return new Scenario("preset: executor", 4, 4, 16, 16, 0, models);
    }

    private static Scenario peaks(Noise random, long seed, double peak) {
        return pool(random, seed, recur(random, between(random, 0.15, 0.5), peak), second -> 100, 0);
    }

    /** Returns a load with a peak of up to four minutes every 6 to 15 minutes. */
    private static IntToDoubleFunction recur(Noise random, double base, double peak) {
        int period = (int) between(random, 360, 900);
        int length = (int) between(random, 90, 240);
        return second -> second % period >= period - length ? peak : base;
    }

    private static Scenario saturation(Noise random, long seed, double usage) {
        int start = (int) between(random, 300, 600);
        int end = (start + (int) between(random, 900, 1_800)) / 10 * 10;
        double capacity = usage * between(random, 0.2, 0.7);
        return pool(random, seed, second -> usage, second -> second >= start && second < end ? capacity : 100, end);
    }

    /** A table is locked for up to four minutes, after the pool has grown. */
    private static Scenario lock(Noise random, long seed) {
        IntToDoubleFunction usage = rise(random, between(random, 0.4, 0.8), between(random, 1.3, 2.5));
        int start = (int) between(random, 1_500, 2_400);
        int end = (start + (int) between(random, 80, 240)) / 10 * 10;
        return pool(random, seed, usage, second -> second >= start && second < end ? 0 : 100, end);
    }

    /** The usage and the database's capacity are multiples of the declared size. */
    private static Scenario pool(
            Noise random, long seed, IntToDoubleFunction usage, IntToDoubleFunction capacity, int recoverySecond) {
        int size = (int) between(random, 5, 25);
        double query = between(random, 0.03, 0.4);
        double timeout = new double[] {0.5, 2, 5}[random.below(3)];
        int high = (int) (size * between(random, 3.5, 6));
        return new Scenario(
                POOL,
                size,
                2,
                high,
                high,
                recoverySecond,
                () -> ServiceModel.pool(
                        new Noise(seed),
                        second -> usage.applyAsDouble(second) * size / query,
                        second -> capacity.applyAsDouble(second) * size,
                        query,
                        timeout));
    }

    private static Scenario rateLimit(Noise random, long seed, String direction) {
        int limit = (int) between(random, 15, 300);
        double demand = limit * between(random, 0.8, 1.5);
        int start = (int) between(random, 300, 600);
        int end = (start + (int) between(random, 600, 2_400)) / 10 * 10;
        double capacity = Math.min(limit, demand) * between(random, 0.35, 0.85);
        double usual = random.below(2) * between(random, 0, 0.02);
        double cost = random.below(2) * between(random, 0, 0.25);
        return new Scenario(
                REFUSALS + direction,
                limit,
                2,
                4 * limit,
                limit,
                end,
                () -> ServiceModel.rateLimit(
                        new Noise(seed),
                        demand,
                        second -> second >= start && second < end ? capacity : 2 * limit,
                        cost,
                        usual));
    }

    /** A partner declines a little, and soon afterwards to a small share of the limit, which may be below the envelope. */
    private static Scenario collapse(Noise random, long seed) {
        int limit = (int) between(random, 9, 100);
        int start = (int) between(random, 300, 600);
        double collapse = start + between(random, 30, 70);
        int end = (start + (int) between(random, 600, 1_800)) / 10 * 10;
        double first = limit * between(random, 0.75, 0.9);
        double rest = limit * between(random, 0.03, 0.12);
        return limiter(
                seed,
                limit,
                end,
                second -> second < start || second >= end ? 2 * limit : second < collapse ? first : rest);
    }

    /** The limit is so small that one more call per second misses the goal by far. */
    private static Scenario smallLimit(Noise random, long seed) {
        int limit = (int) between(random, 8, 13);
        int allowed = (int) between(random, 3, 7);
        int end = (int) between(random, 1_800, 2_700) / 10 * 10;
        return limiter(seed, limit, end, second -> second < 300 || second >= end ? 2 * limit : allowed);
    }

    /** A partner throttles for 20 to 60 seconds, every three to eight minutes. */
    private static Scenario shortThrottling(Noise random, long seed) {
        int limit = (int) between(random, 15, 300);
        int period = (int) between(random, 180, 480);
        double length = between(random, 20, 60);
        double allowed = limit * between(random, 0.2, 0.7);
        return limiter(seed, limit, 0, second -> second % period >= period - length ? allowed : 2 * limit);
    }

    private static Scenario limiter(long seed, int limit, int end, IntToDoubleFunction capacity) {
        return new Scenario(
                REFUSALS + ", helps: lower}",
                limit,
                limit / 9 + 1,
                limit,
                limit,
                end,
                () -> ServiceModel.rateLimit(new Noise(seed), 2 * limit, capacity, 0, 0));
    }

    /** After the workers have grown, the load exceeds for some minutes what the whole envelope can consume. */
    private static Scenario overload(Noise random, long seed) {
        int workers = (int) between(random, 2, 10);
        int high = (int) (workers * between(random, 6, 14));
        double perWorker = between(random, 0.5, 10);
        double usual = workers * perWorker * between(random, 1.5, 3);
        double peak = high * perWorker * between(random, 1.05, 1.3);
        double start = between(random, 900, 1_500);
        double end = start + between(random, 240, 600);
        IntToDoubleFunction load = second -> second >= start && second < end ? peak : usual;
        return new Scenario(
                "key: k, goal: {metric: 'max(consumer_lag, 20s)', below: " + Math.round(10 * usual)
                        + ", helps: higher}",
                workers,
                workers,
                high,
                high,
                0,
                () -> ServiceModel.backlog(new Noise(seed), load, perWorker, second -> 100 * peak));
    }

    /** After the cache has met its goal, a scan adds lookups that no size can serve. */
    private static Scenario scannedCache(Noise random, long seed) {
        int size = (int) between(random, 30, 1_000);
        double keys = size * between(random, 3, 6);
        int high = (int) (keys * between(random, 2, 12));
        double start = between(random, 600, 1_200);
        double scan = between(random, 0.2, 0.5);
        return new Scenario(
                HITS,
                size,
                size,
                high,
                high,
                0,
                () -> ServiceModel.cache(
                        new Noise(seed), keys / 10, keys, 1, size, second -> second < start ? 0 : scan));
    }

    private static Scenario backlog(Noise random, long seed, Kind kind) {
        String direction = switch (kind) {
            case BACKLOG_WITHOUT_DIRECTION -> "}";
            case BACKLOG_WITH_THROUGHPUT, BACKLOG_STUCK_WITH_THROUGHPUT ->
                ", helps: higher, throughput: 'rate(consumed_total, 20s)'}";
            default -> ", helps: higher}";
        };
        int workers = (int) between(random, 2, 10);
        double perWorker = between(random, 2, 20);
        double capacity = workers * perWorker;
        double base = capacity * between(random, 0.4, 0.8);
        double peak = capacity * between(random, 1.3, 4);
        IntToDoubleFunction load = kind == Kind.BACKLOG_PEAKS ? recur(random, base, peak) : rise(random, base, peak);
        double stallEnd = kind == Kind.BACKLOG_STALL ? between(random, 1_500, 2_100) : 0;
        double usual = kind == Kind.BACKLOG_STUCK_WITH_THROUGHPUT ? capacity : 100 * peak;
        IntToDoubleFunction downstream = second -> second > 1_200 && second < stallEnd ? base / 2 : usual;
        int high = (int) (workers * between(random, 6, 14));
        long lag = Math.round(capacity * between(random, 5, 20));
        return new Scenario(
                "key: k, goal: {metric: 'max(consumer_lag, 20s)', below: " + lag + direction,
                workers,
                1,
                high,
                high,
                0,
                () -> ServiceModel.backlog(new Noise(seed), load, perWorker, downstream));
    }

    private static Scenario cache(Noise random, long seed, String spec) {
        int size = (int) between(random, 500, 5_000);
        double keys = size * between(random, 3, 12);
        double exponent = between(random, 0.15, 0.6);
        int high = (int) (keys * between(random, 0.7, 2));
        double lookups = keys / between(random, 10, 60);
        return new Scenario(
                spec,
                size,
                size / 2,
                high,
                high,
                0,
                () -> ServiceModel.cache(new Noise(seed), lookups, keys, exponent, size, second -> 0));
    }

    /** Returns a load that rises at once or over up to ten minutes. */
    private static IntToDoubleFunction rise(Noise random, double from, double to) {
        double start = between(random, 300, 600);
        double seconds = 1 + random.below(2) * between(random, 60, 600);
        return second -> from + (to - from) * Math.max(0, Math.min(1, (second - start) / seconds));
    }

    private static double between(Noise random, double low, double high) {
        return low + (high - low) * random.uniform();
    }
}
