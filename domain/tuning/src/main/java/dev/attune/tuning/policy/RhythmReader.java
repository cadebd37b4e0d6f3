package dev.attune.tuning.policy;

import dev.attune.signals.series.Quality;
import dev.attune.signals.series.Steps;
import dev.attune.tuning.control.Goal;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.OnMissing;
import dev.attune.tuning.guard.Limits;
import java.util.List;
import org.yaml.snakeyaml.nodes.Node;

/** Reads a policy's envelope and limits. Default durations are in proportion to the metric step. */
final class RhythmReader {
    private static final long TICK_MILLIS = 30_000;
    private static final long MISSING_MILLIS = 180_000;
    private static final long LIMIT_MISSING_MILLIS = 30_000;
    private static final int CHANGES_PER_HOUR = 6;

    /** A goal without a gain may double a value to relieve, and halve it to give capacity back. */
    private static final double SEARCH_RELIEF = 1;

    private static final double SEARCH_STEP = 0.5;

    private RhythmReader() {}

    static TuningPolicy.Rhythm read(Fields spec, Method method, Steps steps) {
        List<Node> envelope = spec.list("envelope");
        if (!envelope.isEmpty() && envelope.size() != 2)
            throw Fields.error(spec.node(), "envelope: " + envelope.size() + " values (expected: low, high)");
        double low = envelope.isEmpty() ? Double.NEGATIVE_INFINITY : Fields.number(envelope.get(0), "envelope");
        double high = envelope.isEmpty() ? Double.POSITIVE_INFINITY : Fields.number(envelope.get(1), "envelope");
        Fields given = spec.optionalMap("limits");
        boolean directed = method instanceof Method.ByGoal goal && goal.helps() != 0;
        long tick = given.duration("tick", Math.max(1_000, directed ? steps.millis() : steps.scale(TICK_MILLIS)));
        int perHour = given.count("perHour", CHANGES_PER_HOUR);
        OnMissing onMissing = onMissing(given, method, steps);
        double coverage = given.number("minCoverage", Quality.DEFAULT.coverageMin());
        int instances = given.count("minInstances", 0);
        TuningPolicy.Rhythm rhythm = Fields.checked(
                given.node(),
                () -> new TuningPolicy.Rhythm(
                        tick,
                        perHour,
                        limits(given, defaults(method, low, high, steps)),
                        onMissing,
                        new Quality(coverage, instances),
                        steps,
                        limits(given, searchDefaults(low, high, steps))));
        given.end();
        return rhythm;
    }

    /** A lowered limit holds work back, so it needs evidence to stay. That of a hard goal protects the instance, and stays without any. */
    private static OnMissing onMissing(Fields given, Method method, Steps steps) {
        if (!given.has("onMissing")
                && method instanceof Method.ByGoal by
                && by.helps() < 0
                && by.goal().kind() == Goal.Kind.SOFT)
            return new OnMissing(
                    OnMissing.Action.DECLARED,
                    Setting.of(""),
                    given.duration("missingFor", steps.scale(LIMIT_MISSING_MILLIS)));
        String action = given.text("onMissing", "hold");
        long after = given.duration("missingFor", steps.scale(MISSING_MILLIS));
        if (action.equals("hold")) return OnMissing.HOLD;
        return action.equals("last-good")
                ? new OnMissing(OnMissing.Action.LAST_GOOD, Setting.of(""), after)
                : new OnMissing(OnMissing.Action.FALLBACK, Setting.of(action), after);
    }

    /** A goal has its own dead band, and a hard goal has a safety margin instead of stabilization. */
    private static Limits defaults(Method method, double low, double high, Steps steps) {
        Limits usual = Limits.DEFAULT;
        boolean hard = method instanceof Method.ByGoal by && by.goal().kind() != Goal.Kind.SOFT;
        return new Limits(
                low,
                high,
                usual.stepUp(),
                usual.stepRelief(),
                method instanceof Method.ByGoal ? 0 : usual.deadBand(),
                steps.scale(usual.cooldownMillis()),
                0,
                hard ? 0 : steps.scale(usual.stabilizeMillis()));
    }

    private static Limits searchDefaults(double low, double high, Steps steps) {
        Limits usual = Limits.DEFAULT;
        return new Limits(
                low,
                high,
                SEARCH_STEP,
                SEARCH_RELIEF,
                0,
                steps.scale(usual.cooldownMillis()),
                0,
                steps.scale(usual.stabilizeMillis()));
    }

    private static Limits limits(Fields given, Limits defaults) {
        return new Limits(
                defaults.low(),
                defaults.high(),
                given.number("maxStep", defaults.stepUp()),
                given.number("maxRelief", defaults.stepRelief()),
                given.number("minChange", defaults.deadBand()),
                given.duration("cooldown", defaults.cooldownMillis()),
                given.duration("urgentCooldown", defaults.urgentCooldownMillis()),
                given.duration("stabilize", defaults.stabilizeMillis()));
    }
}
