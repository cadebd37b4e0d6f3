package dev.attune.autopilot.signals;

/**
 * The status of one sender of metrics or logs.
 *
 * @param door the protocol: {@code sdk}, {@code otlp}, {@code jsonl} or {@code scrape}
 * @param instance the id of the matching connected instance, or else the id that the sender reports
 * @param joined whether it matches a connected instance; only then do its metrics count in windows
 * @param lastMillis when it last reported
 * @param measurements the number of accepted measurements
 * @param lines the number of accepted log lines
 * @param refused the number of dropped measurements and lines
 * @param why the reason of the latest dropped measurements; empty if there were none
 */
public record SenderStatus(
        String door,
        String instance,
        boolean joined,
        long lastMillis,
        long measurements,
        long lines,
        long refused,
        String why) {
    SenderStatus and(boolean nowJoined, long nowMillis, IngestResult taken) {
        long dropped = taken.refused();
        return new SenderStatus(
                door,
                instance,
                nowJoined,
                nowMillis,
                measurements
                        + taken.measurements().values().stream()
                                .mapToLong(Long::longValue)
                                .sum()
                        - dropped,
                lines + taken.lines(),
                refused + dropped + taken.linesRefused(),
                dropped > 0 ? taken.why() : why);
    }
}
