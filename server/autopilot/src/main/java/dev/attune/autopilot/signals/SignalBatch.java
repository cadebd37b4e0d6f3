package dev.attune.autopilot.signals;

import dev.attune.http.memory.HeapSizes;
import dev.attune.model.signal.LogLine;
import dev.attune.model.signal.Measurement;
import dev.attune.model.signal.SignalCodec;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.ArrayList;
import java.util.List;

/** The measurements and log lines of one report from one sender. */
public record SignalBatch(SignalOrigin source, List<Measurement> measurements, List<LogLine> lines) {
    private static final int BATCHES_MAX = 10_000;
    // Includes the origin, and the tasks that process the batch.
    private static final int BATCH_BYTES = 600;
    private static final int MEASUREMENT_BYTES = 130;
    private static final int LINE_BYTES = 32;

    public SignalBatch {
        measurements = List.copyOf(measurements);
        lines = List.copyOf(lines);
    }

    /** Estimates the memory of this batch. */
    public long bytes() {
        long bytes = BATCH_BYTES + HeapSizes.estimate(source.instance()) + HeapSizes.estimate(source.attributes());
        for (Measurement each : measurements) {
            bytes += MEASUREMENT_BYTES + HeapSizes.estimate(each.name()) + HeapSizes.estimate(each.labels());
            if (each.value() instanceof Measurement.Histogram spread) bytes += 16L * spread.values().length;
        }
        for (LogLine each : lines) bytes += LINE_BYTES + HeapSizes.estimate(each.text());
        return bytes;
    }

    void write(Encoder out) {
        source.write(out);
        SignalCodec.writeMeasurements(out, measurements);
        SignalCodec.writeLines(out, lines);
    }

    static byte[] encode(List<SignalBatch> batches) {
        Encoder out = new Encoder(4 << 10).varint(batches.size());
        for (SignalBatch each : batches) each.write(out);
        return out.toArray();
    }

    static List<SignalBatch> decode(Decoder in) {
        int count = Math.min(BATCHES_MAX, in.count(8));
        List<SignalBatch> batches = new ArrayList<>(count);
        for (int i = 0; i < count; i++)
            batches.add(new SignalBatch(
                    SignalOrigin.read(in), SignalCodec.readMeasurements(in), SignalCodec.readLines(in)));
        in.expectEnd();
        return batches;
    }

    /** Splits batches into parts of at most {@code most} measurements and lines each, to limit the message size. */
    static List<SignalBatch> split(List<SignalBatch> batches, int most) {
        List<SignalBatch> parts = new ArrayList<>();
        for (SignalBatch each : batches) {
            int longest = Math.max(each.measurements.size(), each.lines.size());
            for (int from = 0; from == 0 || from < longest; from += most)
                parts.add(new SignalBatch(
                        each.source, part(each.measurements, from, most), part(each.lines, from, most)));
        }
        return parts;
    }

    private static <T> List<T> part(List<T> all, int from, int most) {
        return all.subList(Math.min(from, all.size()), Math.min(all.size(), from + most));
    }
}
