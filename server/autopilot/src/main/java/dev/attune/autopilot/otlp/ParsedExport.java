package dev.attune.autopilot.otlp;

import dev.attune.autopilot.signals.SignalBatch;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The parsed content of one request, with the number of rejected items and the reasons. Not thread-safe. */
final class ParsedExport {
    private static final int REASONS_MAX = 8;

    final List<SignalBatch> batches = new ArrayList<>();
    private final Set<String> reasons = new LinkedHashSet<>();
    private long refused;
    private long foreign;
    private long points;

    void refuse(long count, String why) {
        if (count == 0) return;
        refused += count;
        if (reasons.size() < REASONS_MAX) reasons.add(why);
    }

    /** Counts data points. Each may have become several measurements. */
    void points(int more) {
        points += more;
    }

    /** Converts a number of measurements to the proportional number of data points. */
    long points(long measurements) {
        long all = 0;
        for (SignalBatch each : batches) all += each.measurements().size();
        return all <= points ? measurements : (measurements * points + all - 1) / all;
    }

    /** Rejects items that the caller has no permission to report. */
    void foreign(long count, String why) {
        foreign += count;
        refuse(count, why);
    }

    long refused() {
        return refused;
    }

    /** Returns whether items were rejected for lack of permission, and none were accepted. */
    boolean isForeign() {
        return foreign > 0 && batches.isEmpty();
    }

    String reasons() {
        return String.join("; ", reasons);
    }

    long bytes() {
        long bytes = 0;
        for (SignalBatch each : batches) bytes += each.bytes();
        return bytes;
    }
}
