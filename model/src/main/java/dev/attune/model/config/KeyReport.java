package dev.attune.model.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The key statuses of one file on one instance.
 *
 * @param changed the keys that the latest release of the file changed
 * @param earlier the keys of earlier releases that still need a restart, are overridden or failed
 * @param omitted the number of statuses that were left out to stay within {@link #KEYS_MAX}
 * @param forecast the keys that would not take effect if they changed
 */
public record KeyReport(List<KeyStatus> changed, List<KeyStatus> earlier, int omitted, KeyForecast forecast) {
    /** The maximum number of statuses of one instance, over all its files. */
    public static final int KEYS_MAX = 100;

    /** The report of a file in which no key has changed since the instance started. */
    public static final KeyReport EMPTY = new KeyReport(List.of(), List.of(), 0);

    /** Creates a report without a forecast. */
    public KeyReport(List<KeyStatus> changed, List<KeyStatus> earlier, int omitted) {
        this(changed, earlier, omitted, KeyForecast.NONE);
    }

    public KeyReport {
        forecast = Objects.requireNonNullElse(forecast, KeyForecast.NONE);
        changed = List.copyOf(changed);
        earlier = List.copyOf(earlier);
        if (omitted < 0) throw new IllegalArgumentException("omitted: " + omitted + " (expected: >= 0)");
    }

    /** Returns the statuses of the latest release, then the earlier ones. */
    public List<KeyStatus> all() {
        List<KeyStatus> all = new ArrayList<>(changed);
        all.addAll(earlier);
        return all;
    }

    /** Returns a copy with another forecast. */
    public KeyReport withForecast(KeyForecast next) {
        return new KeyReport(changed, earlier, omitted, next);
    }

    /**
     * Truncates the reports of an instance to {@link #KEYS_MAX} statuses and {@link KeyForecast#KEYS_MAX} forecast
     * keys. The most severe statuses are retained.
     */
    public static Map<String, KeyReport> limit(Map<String, KeyReport> byFile) {
        Map<String, KeyReport> limited = new TreeMap<>(limitStatuses(byFile));
        int room = KeyForecast.KEYS_MAX;
        for (Map.Entry<String, KeyReport> each : limited.entrySet()) {
            int size = each.getValue().forecast.size();
            if (size > room) each.setValue(each.getValue().withForecast(KeyForecast.NONE));
            else room -= size;
        }
        return limited;
    }

    private static Map<String, KeyReport> limitStatuses(Map<String, KeyReport> byFile) {
        int count = 0;
        for (KeyReport each : byFile.values()) count += each.changed.size() + each.earlier.size();
        if (count <= KEYS_MAX) return byFile;
        List<Map.Entry<String, KeyStatus>> all = new ArrayList<>();
        byFile.forEach((file, report) -> report.all().forEach(each -> all.add(Map.entry(file, each))));
        all.sort(Comparator.comparingInt(each -> -each.getValue().effect().severity()));
        Set<Map.Entry<String, KeyStatus>> retained = new HashSet<>(all.subList(0, KEYS_MAX));
        Map<String, KeyReport> limited = new TreeMap<>();
        byFile.forEach((file, report) ->
                limited.put(file, report.retain(each -> retained.remove(Map.entry(file, each)))));
        return limited;
    }

    private KeyReport retain(Predicate<KeyStatus> wanted) {
        List<KeyStatus> latest = changed.stream().filter(wanted).toList();
        List<KeyStatus> older = earlier.stream().filter(wanted).toList();
        long dropped = (long) changed.size() + earlier.size() - latest.size() - older.size();
        return new KeyReport(latest, older, (int) Math.min(Integer.MAX_VALUE, omitted + dropped), forecast);
    }
}
