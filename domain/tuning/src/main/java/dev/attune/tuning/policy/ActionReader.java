package dev.attune.tuning.policy;

import dev.attune.tuning.control.ValueRange;
import dev.attune.tuning.guard.Limits;
import dev.attune.tuning.policy.Action.Strategy;
import dev.attune.tuning.policy.RemovedFields.Field;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.nodes.Node;

/** Reads what a policy changes and how. */
final class ActionReader {
    private static final long TICKS_OF_VERIFICATION = 3;
    private static final long VERIFY_MILLIS_MIN = 180_000;

    private ActionReader() {}

    /** @param unguardedSwitch whether the policy only sets a string or a boolean, and has no guards that stages could check */
    static Action read(
            Fields spec, int keys, TuningPolicy.Rhythm rhythm, boolean unguardedSwitch, RemovedFields removed) {
        List<ValueRange> ranges = ranges(spec, keys, rhythm, removed);
        boolean enveloped = Double.isFinite(rhythm.limits().low())
                && Double.isFinite(rhythm.limits().high());
        Strategy strategy = spec.word("strategy", Strategy.values(), Strategy.IMMEDIATE);
        double priority = spec.number("priority", 0);
        if (priority != StrictMath.rint(priority))
            throw Fields.error(spec.need("priority"), "priority: " + priority + " (expected: a whole number)");
        String file = spec.text("file", Action.USUAL_FILE);
        long verify = spec.duration(
                "verify",
                Math.max(rhythm.steps().scale(VERIFY_MILLIS_MIN), TICKS_OF_VERIFICATION * rhythm.tickMillis()));
        if (removed.accept(spec, Field.HOLDOUT) && spec.duration("holdout", 0) > 0) removed.pause(Field.HOLDOUT);
        // Such a policy lost its key to any policy without the field, which must go on.
        boolean combines =
                removed.accept(spec, Field.COMBINE) && spec.text("combine").equals("safest");
        if (combines) removed.pause(Field.COMBINE);
        double total = spec.number("total", Double.POSITIVE_INFINITY);
        return Fields.checked(
                spec.node(),
                () -> new Action(
                        file,
                        ranges,
                        strategy,
                        combines ? Action.PRIORITY_MIN : (int) priority,
                        verify,
                        !spec.has("strategy") && (unguardedSwitch || !enveloped),
                        total));
    }

    /** Returns the configured ranges, or else the envelope with a step of 1; empty for non-numeric keys. */
    private static List<ValueRange> ranges(Fields spec, int keys, TuningPolicy.Rhythm rhythm, RemovedFields removed) {
        List<ValueRange> ranges = new ArrayList<>();
        if (spec.has("range")) ranges.add(range(spec.need("range"), rhythm.limits()));
        if (removed.accept(spec, Field.RANGES))
            for (Node each : spec.list("ranges")) ranges.add(range(each, rhythm.limits()));
        double low = rhythm.limits().low();
        double high = rhythm.limits().high();
        if (ranges.isEmpty() && Double.isFinite(low) && Double.isFinite(high))
            for (int i = 0; i < keys; i++)
                ranges.add(Fields.checked(
                        spec.node(),
                        () -> new ValueRange(low, high, 1, ValueRange.Scale.LINEAR, ValueRange.Relief.NONE)));
        if (!ranges.isEmpty() && ranges.size() != keys)
            throw Fields.error(spec.node(), "ranges: " + ranges.size() + " (expected: one for each of the keys)");
        return ranges;
    }

    private static double readBound(Fields range, String name, double envelope) {
        return range.has(name) || !Double.isFinite(envelope) ? Fields.number(range.need(name), name) : envelope;
    }

    private static ValueRange range(Node node, Limits envelope) {
        Fields range = new Fields(node);
        double min = readBound(range, "min", envelope.low());
        double max = readBound(range, "max", envelope.high());
        double step = range.number("step", 1);
        ValueRange.Scale scale = range.word("scale", ValueRange.Scale.values(), ValueRange.Scale.LINEAR);
        ValueRange.Relief relief = range.word("relief", ValueRange.Relief.values(), ValueRange.Relief.NONE);
        range.end();
        return Fields.checked(node, () -> new ValueRange(min, max, step, scale, relief));
    }
}
