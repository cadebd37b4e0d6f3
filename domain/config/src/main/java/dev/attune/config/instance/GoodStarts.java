package dev.attune.config.instance;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The latest starts of an application that have lasted. A process can die of its start long after it was ready, so a start is good only compared
 * with a failure: it has lasted twice as long, or ten minutes.
 *
 * @param starts the newest first
 * @param restartKeys the keys for which instances have needed a restart, the newest first
 */
public record GoodStarts(List<Start> starts, List<String> restartKeys) {
    public static final GoodStarts NONE = new GoodStarts(List.of(), List.of());
    /** After this uptime, a start is good compared with any failure. */
    public static final long PROVEN_MILLIS = 600_000;

    private static final String FOLDER = "launch-success/";
    private static final int STARTS_MAX = 16;
    private static final int KEYS_MAX = 100;

    /**
     * One start.
     *
     * @param version the version of the code; empty if it is not known
     * @param overlays the overlays in which the process looked for files
     * @param releases the release of each file within seconds of the start
     * @param timeMillis epoch milliseconds
     * @param uptimeMillis how long the process has run at least
     */
    public record Start(
            String version, List<String> overlays, Map<String, Long> releases, long timeMillis, long uptimeMillis) {
        private boolean replaces(Start other) {
            return version.equals(other.version)
                    && overlays.equals(other.overlays)
                    && timeMillis >= other.timeMillis
                    && uptimeMillis >= other.uptimeMillis;
        }
    }

    public GoodStarts {
        starts = List.copyOf(starts);
        restartKeys = List.copyOf(restartKeys);
    }

    public static Bytes key(InstanceScope application) {
        return SystemKeys.of(FOLDER + application.toPrefix());
    }

    public static GoodStarts decode(Optional<KeyValue> stored) {
        return stored.map(each -> Records.read(each.value(), GoodStarts.class)).orElse(NONE);
    }

    /** Returns the version of an instance's code; empty if it reports none. */
    public static String readVersion(InstanceSpec instance) {
        return instance.labels().getOrDefault("service.version", "");
    }

    /** Returns whether a process has run long enough to be free of what has ended another one. */
    public static boolean outlasts(long uptimeMillis, long failedAfterMillis) {
        return uptimeMillis >= Math.min(PROVEN_MILLIS, 2 * failedAfterMillis);
    }

    public GoodStarts with(Start start) {
        if (starts.stream().anyMatch(each -> each.replaces(start))) return this;
        return new GoodStarts(
                Stream.concat(Stream.of(start), starts.stream().filter(each -> !start.replaces(each)))
                        .sorted(Comparator.comparingLong(Start::timeMillis).reversed())
                        .limit(STARTS_MAX)
                        .toList(),
                restartKeys);
    }

    public GoodStarts withRestartKeys(Collection<String> keys) {
        return restartKeys.containsAll(keys)
                ? this
                : new GoodStarts(
                        starts,
                        Stream.concat(keys.stream(), restartKeys.stream())
                                .distinct()
                                .limit(KEYS_MAX)
                                .toList());
    }

    /** Returns the last good start of a failed process's version, or else of another version. */
    public Optional<Start> findLast(String version, List<String> overlays, long failedAfterMillis) {
        List<Start> alike =
                starts.stream().filter(each -> each.overlays.equals(overlays)).toList();
        return alike.stream()
                .filter(each -> outlasts(each.uptimeMillis, failedAfterMillis))
                .max(Comparator.comparing((Start each) -> each.version.equals(version))
                        .thenComparingLong(Start::timeMillis))
                // Even a short start shows that the code has changed.
                .or(() -> alike.stream()
                        .min(Comparator.comparingLong(Start::timeMillis))
                        .filter(each -> !each.version.equals(version)));
    }
}
