package dev.attune.cli.command.tuning;

import dev.attune.api.files.FileResponse;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.RolloutInstanceList;
import dev.attune.api.rollouts.RolloutResponse;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.api.tuning.PolicyInfo;
import dev.attune.api.tuning.ProfileRequest;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.rollout.RolloutCommands;
import dev.attune.cli.command.support.ApiWords;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.output.Progress;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Tries values of a policy's key on a few instances, one at a time and in random order. Each trial is a single-stage
 * rollout that is aborted after the measurement. If this process is killed, the rollout rolls back automatically at its
 * deadline.
 */
final class ProfileTrials {
    /** The metric step of a node that does not report its own. */
    private static final long STEP_MILLIS = 10_000;

    private static final long GRACE_SECONDS = 120;
    /** The duration of one long poll, which is shorter than the default request timeout. */
    private static final long POLL_SECONDS = 5;

    private static final long UNDO_SECONDS = 60;
    private static final int LEVELS_MAX = 32;

    private final CommandContext context;
    private final ApiClient client;
    private final PolicyInfo policy;
    private final TrialOptions options;
    private final long settleSeconds;
    private final long measureSeconds;
    private volatile @Nullable ApiPath running;

    ProfileTrials(CommandContext context, PolicyInfo policy, TrialOptions options) {
        this.context = context;
        this.client = context.client();
        this.policy = policy;
        this.options = options;
        long tick = policy.timing().tickSeconds();
        if (options.windows < 3 || options.levels < 4 || options.levels > LEVELS_MAX)
            throw new IllegalArgumentException("--windows, --levels: " + options.windows + ", " + options.levels
                    + " (expected: >= 3, 4.." + LEVELS_MAX + ")");
        long stepMillis = policy.timing().metricStepMillis();
        settleSeconds = Math.max(tick, policy.timing().windowSeconds())
                + 2 * (stepMillis == 0 ? STEP_MILLIS : stepMillis) / 1_000;
        measureSeconds = options.windows * tick;
    }

    /** Runs all trials, and returns the request that reports them. */
    ProfileRequest run() throws InterruptedException {
        List<Double> values = options.values.isEmpty() ? levels(policy.range(), options.levels) : options.values;
        long seed = options.seed == null ? ThreadLocalRandom.current().nextLong(1 << 30) : options.seed;
        List<Double> shuffled = new ArrayList<>(values);
        Collections.shuffle(shuffled, new Random(seed));
        context.terminal()
                .say(String.format(
                        Locale.ROOT,
                        "trying %d values of %s on %d instances, for about %d minutes; --seed %d repeats their order",
                        shuffled.size(),
                        policy.definition().key(),
                        options.cohort,
                        (shuffled.size() * (settleSeconds + measureSeconds) + 59) / 60,
                        seed));
        List<Tried> tried = new ArrayList<>();
        Thread undo = new Thread(this::abortQuietly, "attune-profile-undo");
        Runtime.getRuntime().addShutdownHook(undo);
        try {
            double current = readCurrentValue();
            for (double each : shuffled) if (each != current) tried.add(one(each, tried.size() + 1, shuffled.size()));
            if (shuffled.contains(current) && !tried.isEmpty())
                tried.add(measureCurrent(current, tried.get(0).instances));
        } finally {
            abortQuietly();
            Runtime.getRuntime().removeShutdownHook(undo);
        }
        return body(tried, System.nanoTime());
    }

    /** Returns the key's value in the file, or NaN if it is not a number. */
    private double readCurrentValue() {
        Coordinate file = new Coordinate(
                policy.environment(),
                policy.application(),
                policy.definition().cluster(),
                policy.definition().file());
        Map<String, String> keys =
                client.get(ApiPath.file(file), FileResponse.class).body().keys();
        return MetricChart.parse(
                keys == null ? null : keys.get(policy.definition().key()));
    }

    /** The current value needs no rollout. */
    private Tried measureCurrent(double value, List<String> instances) throws InterruptedException {
        long from = System.nanoTime();
        long seconds = settleSeconds + measureSeconds;
        try (Progress progress =
                context.terminal().progress("the current value " + text(value) + ", seconds", seconds)) {
            for (long done = 0; done < seconds; done++) {
                progress.at(done);
                Thread.sleep(1_000);
            }
        }
        return new Tried(value, from, System.nanoTime(), instances);
    }

    private record Tried(double value, long fromNanos, long toNanos, List<String> instances) {}

    private static ProfileRequest body(List<Tried> tried, long nowNanos) {
        return new ProfileRequest(tried.stream()
                .map(each -> new ProfileRequest.Trial(
                        each.value, (nowNanos - each.fromNanos) / 1e9, (nowNanos - each.toNanos) / 1e9, each.instances))
                .toList());
    }

    /** Returns values that are evenly spaced on the range's scale and rounded to its step. */
    static List<Double> levels(PolicyInfo.@Nullable Range range, int count) {
        if (range == null)
            throw new IllegalArgumentException("--value: none (expected: values to try, as the policy has no range)");
        double min = range.min();
        double max = range.max();
        double step = range.step();
        boolean log = range.scale().equals("log");
        TreeSet<Double> levels = new TreeSet<>();
        for (int i = 0; i < count; i++) {
            double share = (double) i / (count - 1);
            double exact = log ? min * Math.pow(max / min, share) : min + share * (max - min);
            levels.add(Math.min(max, min + Math.rint((exact - min) / step) * step));
        }
        return List.copyOf(levels);
    }

    private static String text(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : Double.toString(value);
    }

    private Tried one(double value, int number, int of) throws InterruptedException {
        String environment = policy.environment();
        RolloutInfo started = client.call(
                        ApiRequest.json("POST", RolloutCommands.path(environment), rollout(text(value))),
                        RolloutResponse.class)
                .body()
                .info();
        ApiPath path = RolloutCommands.path(environment).resolve(started.number());
        running = path;
        List<String> instances = applied(path);
        long from = System.nanoTime();
        long seconds = settleSeconds + measureSeconds;
        String what = String.format(
                Locale.ROOT,
                "value %d of %d: %s = %s on %s, seconds",
                number,
                of,
                policy.definition().key(),
                text(value),
                String.join(", ", instances));
        try (Progress progress = context.terminal().progress(what, seconds)) {
            for (long done = 0; done < seconds; done = (System.nanoTime() - from) / 1_000_000_000) {
                progress.at(done);
                long wait = Math.min(POLL_SECONDS, seconds - done);
                RolloutInfo now = fetchRollout(path.query("wait", Math.max(1, wait)));
                if (now.progress().ended()) throw ended(now);
            }
        }
        long to = System.nanoTime();
        abort(path);
        running = null;
        return new Tried(value, from, to, instances);
    }

    private StartRolloutRequest rollout(String value) {
        PolicyInfo.Definition target = policy.definition();
        double verdictSeconds = (double) (settleSeconds + measureSeconds + GRACE_SECONDS);
        var edit = new StartRolloutRequest.Edit(
                policy.application(),
                target.cluster(),
                target.file(),
                null,
                Map.of(target.key(), value),
                null,
                null,
                null,
                null);
        return new StartRolloutRequest(
                "profile of " + policy.policy() + ": " + target.key() + " = " + value,
                List.of(edit),
                "progressive",
                null,
                new StartRolloutRequest.Deadlines(null, null, null, null, null, verdictSeconds),
                List.of(new StartRolloutRequest.Stage(options.cohort, null, 0.0, true)),
                new StartRolloutRequest.Tolerance(null, null, "revert"),
                null,
                null,
                null);
    }

    private RolloutInfo fetchRollout(ApiPath path) {
        return client.get(path, RolloutResponse.class).body().info();
    }

    /** Waits until the whole cohort has applied the value, and returns the ids of its instances. */
    private List<String> applied(ApiPath path) throws InterruptedException {
        long until = System.nanoTime() + GRACE_SECONDS * 1_000_000_000;
        while (System.nanoTime() < until) {
            RolloutInfo now = fetchRollout(path);
            if (now.progress().ended()) throw ended(now);
            var applied = client.get(path.resolve("instances").query("state", "APPLIED"), RolloutInstanceList.class)
                    .body()
                    .instances();
            int wanted = Math.min(options.cohort, now.targets());
            if (now.progress().phase().equals("STAGE") && wanted > 0 && applied.size() >= wanted) {
                List<String> ids = new ArrayList<>();
                applied.forEach(each -> ids.add(each.id()));
                return ids;
            }
            Thread.sleep(200);
        }
        throw new IllegalStateException("no instance applied the value within " + GRACE_SECONDS + " s");
    }

    private static IllegalStateException ended(RolloutInfo rollout) {
        return new IllegalStateException("rollout " + rollout.number() + " ended too early: "
                + ApiWords.READABLE.state(rollout.progress().phase()) + ", "
                + rollout.progress().reason());
    }

    private void abort(ApiPath path) {
        client.call(ApiRequest.of("POST", path.resolve("abort").query("message", "measured")));
        long until = System.nanoTime() + UNDO_SECONDS * 1_000_000_000;
        RolloutInfo ended = fetchRollout(path);
        while (!ended.progress().ended() && System.nanoTime() < until)
            ended = fetchRollout(path.query("wait", POLL_SECONDS));
        if (!ended.progress().ended())
            throw new IllegalStateException("rollout " + ended.number() + " is still rolling back ("
                    + ApiWords.READABLE.state(ended.progress().phase()) + "); see attune rollout show");
    }

    private void abortQuietly() {
        ApiPath path = running;
        running = null;
        if (path == null) return;
        try {
            client.call(ApiRequest.of("POST", path.resolve("abort").query("message", "profile was stopped")));
        } catch (RuntimeException e) {
            context.terminal()
                    .say("attune: the rollout could not be aborted, and will roll back automatically: "
                            + e.getMessage());
        }
    }
}
