package dev.attune.tuning.decision;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.signals.expression.Evaluation;
import dev.attune.signals.series.Reading;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.guard.GuardFacts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All inputs of a decision apart from the policy and its memory.
 *
 * @param nowMillis the time of the tick, in epoch milliseconds
 * @param elapsedMillis the time since the previous tick
 * @param current the current value of the key
 * @param lastGood the last value known to be good; its text is empty if there is none
 * @param acknowledged the share of instances that have the current value, 0..1
 * @param signals the results of the policy's expressions by name: {@code metric}, {@link GoalController#PROXY};
 *     {@code when}, {@code clear}, {@code size}
 * @param facts the inputs of the safety checks
 */
public record Tick(
        long nowMillis,
        long elapsedMillis,
        Mode mode,
        Setting current,
        Setting lastGood,
        double acknowledged,
        SortedMap<String, Evaluation> signals,
        GuardFacts facts) {
    /** The signal with the metric of {@link #BEFORE_TICKS} ticks ago; absent if unknown. */
    public static final String BEFORE = "metricBefore";

    /** The age of {@link #BEFORE}, in ticks. */
    public static final int BEFORE_TICKS = 2;

    /** The signal with a goal's completed work per second and instance; absent if unknown. */
    public static final String THROUGHPUT = "throughput";

    /** The signal with the seconds that one piece of a pool's work takes; absent if unknown. */
    public static final String WORK_SECONDS = "workSeconds";

    /** The signal with the factor by which a pool is too small for its load and its backlog; absent if unknown. */
    public static final String OVERLOAD = "overload";

    /**
     * The signal with the highest factor by which the successes of harmed work may have risen since the key last changed; absent without
     * harm. Its input describes the harm.
     */
    public static final String HARM = "harm";

    /** The signal with the free places in the bounded queue that would overflow first; absent if no such queue is known. */
    public static final String QUEUE_FREE = "queueFree";

    /** The signal with the tasks per second that pass through that queue; absent if unknown. */
    public static final String QUEUE_RATE = "queueRate";

    /** The signal whose inputs are the instances that a goal's metric leaves out; absent if there are none. */
    public static final String OUTLIERS = "outliers";

    /** The signal with each instance's share of the policy's total; absent without a total. */
    public static final String CEILING = "ceiling";

    /** The signal with the value that people released; if it is absent, that is the current value. */
    public static final String DECLARED = "valueDeclared";

    /** The signal with the value to which a lowered limit returns while metrics are missing; absent if it must stay. */
    public static final String FALLBACK = "valueFallback";

    public Tick {
        if (nowMillis < 0 || elapsedMillis < 0)
            throw new IllegalArgumentException("time: " + nowMillis + ", " + elapsedMillis + " (expected: >= 0)");
        signals = Collections.unmodifiableSortedMap(new TreeMap<>(signals));
    }

    Tick withMode(Mode other) {
        return new Tick(nowMillis, elapsedMillis, other, current, lastGood, acknowledged, signals, facts);
    }

    /** Returns the name of the first expression without a value, and the reason; empty if all have one. */
    String missing() {
        for (Map.Entry<String, Evaluation> each : signals.entrySet())
            if (each.getValue().isMissing())
                return each.getKey() + ": " + each.getValue().missing();
        return "";
    }

    double value(String signal) {
        Evaluation evaluation = signals.get(signal);
        return evaluation == null ? Double.NaN : evaluation.value();
    }

    double declared() {
        return Double.isNaN(value(DECLARED)) ? current.number() : value(DECLARED);
    }

    /** Returns the highest value that the total over all instances allows. */
    double ceiling() {
        return Double.isNaN(value(CEILING)) ? Double.POSITIVE_INFINITY : value(CEILING);
    }

    void write(Encoder out) {
        out.varint(nowMillis).varint(elapsedMillis);
        mode.write(out);
        current.write(out);
        lastGood.write(out);
        out.fixed64(Double.doubleToRawLongBits(acknowledged)).varint(signals.size());
        signals.forEach((name, evaluation) -> {
            out.text(name)
                    .fixed64(Double.doubleToRawLongBits(evaluation.value()))
                    .text(evaluation.missing());
            out.varint(evaluation.inputs().size());
            for (Evaluation.Input input : evaluation.inputs()) {
                Reading reading = input.reading();
                out.text(input.question()).fixed64(Double.doubleToRawLongBits(reading.value()));
                out.fixed64(Double.doubleToRawLongBits(reading.coverage())).varint(reading.instances());
                out.text(reading.missing());
            }
        });
        facts.write(out);
    }

    static Tick read(Decoder in) {
        long now = in.varint();
        long elapsed = in.varint();
        Mode mode = Mode.read(in);
        Setting current = Setting.read(in);
        Setting lastGood = Setting.read(in);
        double acknowledged = Double.longBitsToDouble(in.fixed64());
        SortedMap<String, Evaluation> signals = new TreeMap<>();
        for (int i = in.count(11); i > 0; i--) {
            String name = in.text();
            double value = Double.longBitsToDouble(in.fixed64());
            String missing = in.text();
            List<Evaluation.Input> inputs = new ArrayList<>();
            for (int j = in.count(19); j > 0; j--) {
                String question = in.text();
                double read = Double.longBitsToDouble(in.fixed64());
                double coverage = Double.longBitsToDouble(in.fixed64());
                int instances = in.varint(Integer.MAX_VALUE);
                inputs.add(new Evaluation.Input(question, new Reading(read, coverage, instances, in.text())));
            }
            signals.put(name, new Evaluation(value, missing, inputs));
        }
        return new Tick(now, elapsed, mode, current, lastGood, acknowledged, signals, GuardFacts.read(in));
    }
}
