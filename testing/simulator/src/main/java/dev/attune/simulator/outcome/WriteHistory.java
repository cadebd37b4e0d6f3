package dev.attune.simulator.outcome;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The writes of one environment, what its instances did, and its state after the faults have stopped. No two files have the same key.
 */
public record WriteHistory(
        List<RecordedWrite> writes,
        List<InstanceEvent> events,
        List<FinalFile> files,
        List<FinalInstance> instances,
        RunConditions conditions) {
    public WriteHistory {
        writes = List.copyOf(writes);
        events = List.copyOf(events);
        files = List.copyOf(files);
        instances = List.copyOf(instances);
    }

    /**
     * A file at the end.
     *
     * @param readers the applications that read it, also through imports
     * @param releases its history, oldest first
     * @param values those of the current release
     * @param canaries by application, the values that a canary rule has given its instances from the start
     */
    public record FinalFile(
            String name,
            List<String> readers,
            List<ListedRelease> releases,
            Map<String, String> values,
            boolean locked,
            Map<String, Map<String, String>> canaries) {
        /** Creates a file without canary rules. */
        public FinalFile(
                String name,
                List<String> readers,
                List<ListedRelease> releases,
                Map<String, String> values,
                boolean locked) {
            this(name, readers, releases, values, locked, Map.of());
        }

        /** Returns the values that the instances of an application must get. */
        Map<String, String> valuesFor(String application) {
            if (!readers.contains(application)) return Map.of();
            Map<String, String> all = new TreeMap<>(values);
            all.putAll(canaries.getOrDefault(application, Map.of()));
            return all;
        }
    }

    /**
     * An entry of a file's history.
     *
     * @param write the id of the write that created it
     * @param released whether the history says that it was released to all instances, and not rolled back
     */
    public record ListedRelease(long number, String write, Map<String, String> values, boolean released) {}

    /**
     * A running instance at the end.
     *
     * @param values those that it runs
     * @param status what the server says of it
     */
    public record FinalInstance(String name, Map<String, String> values, ReportedStatus status) {}

    /** What the server says of an instance. */
    public enum ReportedStatus {
        /** It runs the current releases. */
        CURRENT,
        /** It has rejected a current value, or failed on one. */
        BROKEN,
        /** It is not connected, or has not reported on the current releases. */
        BEHIND
    }
}
