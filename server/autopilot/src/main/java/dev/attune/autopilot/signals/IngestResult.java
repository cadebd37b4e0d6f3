package dev.attune.autopilot.signals;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.signals.series.SampleOutcome;
import dev.attune.signals.series.SignalLimits;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * The result of ingesting metrics and log lines.
 *
 * @param measurements the number of measurements with each outcome
 * @param lines the number of accepted log lines
 * @param linesRefused the number of rejected lines: their timestamp is out of range, they name no instance, or a limit
 *     of the leader was reached
 */
public record IngestResult(Map<SampleOutcome, Long> measurements, long lines, long linesRefused) {
    /** The result of an empty report. */
    public static final IngestResult NOTHING = new IngestResult(Map.of(), 0, 0);

    public IngestResult {
        EnumMap<SampleOutcome, Long> sorted = new EnumMap<>(SampleOutcome.class);
        sorted.putAll(measurements);
        measurements = Collections.unmodifiableMap(sorted);
    }

    /** Returns the sum of both results. */
    public IngestResult plus(IngestResult other) {
        EnumMap<SampleOutcome, Long> sum = new EnumMap<>(SampleOutcome.class);
        sum.putAll(measurements);
        other.measurements.forEach((outcome, count) -> sum.merge(outcome, count, Long::sum));
        return new IngestResult(sum, lines + other.lines, linesRefused + other.linesRefused);
    }

    /** Returns the number of dropped measurements. */
    public long refused() {
        long refused = 0;
        for (Map.Entry<SampleOutcome, Long> each : measurements.entrySet())
            if (each.getKey() != SampleOutcome.KEPT && each.getKey() != SampleOutcome.DISCOVERED)
                refused += each.getValue();
        return refused;
    }

    /** Describes why measurements were dropped; empty if none were. */
    public String why() {
        StringBuilder why = new StringBuilder();
        measurements.forEach((outcome, count) -> {
            if (outcome == SampleOutcome.KEPT || outcome == SampleOutcome.DISCOVERED || count == 0) return;
            if (!why.isEmpty()) why.append(", ");
            why.append(describe(outcome, count));
        });
        return why.toString();
    }

    private static String describe(SampleOutcome outcome, long count) {
        return switch (outcome) {
            case KEPT, DISCOVERED -> count + " accepted";
            case FOREIGN -> count + " sent with the token of another application";
            case NO_INSTANCE -> count + " without an instance";
            case FUTURE -> count + " with a timestamp in the future";
            case TOO_OLD -> count + " with too old a timestamp";
            case LATE -> count + " that arrived too late";
            case DUPLICATE -> count + " not newer than the previous sample";
            case NOT_FINITE -> count + " not finite, or a negative count";
            case IMPLAUSIBLE -> count + " outside the plausible range";
            case SERIES_BUDGET -> count + " over the application's limit of series";
            case LABEL_BUDGET ->
                count + " with over " + SignalLimits.DEFAULT.labelsMax() + " labels, a name or value over "
                        + SignalLimits.DEFAULT.labelBytesMax() + " bytes, or the label cohort or instance";
            case KIND -> count + " of another type than their series";
            case MEMORY_BUDGET ->
                count + " dropped (the leader's memory for metrics is full; raise ATTUNE_HEAP or send fewer series)";
            case APPLICATION_LIMIT ->
                count + " dropped (the leader holds the metrics of " + LeaderSignalStore.APPLICATIONS_MAX
                        + " applications already)";
        };
    }

    byte[] encode() {
        Encoder out = new Encoder().varint(lines).varint(linesRefused).varint(measurements.size());
        measurements.forEach((outcome, count) -> out.text(outcome.name()).varint(count));
        return out.toArray();
    }

    static IngestResult decode(byte[] encoded) {
        Decoder in = new Decoder(encoded);
        long lines = in.varint();
        long refused = in.varint();
        EnumMap<SampleOutcome, Long> outcomes = new EnumMap<>(SampleOutcome.class);
        int count = in.count(2);
        for (int i = 0; i < count; i++) {
            String name = in.text();
            long number = in.varint();
            for (SampleOutcome each : SampleOutcome.values())
                if (each.name().equals(name)) outcomes.merge(each, number, Long::sum);
        }
        return new IngestResult(outcomes, lines, refused);
    }
}
