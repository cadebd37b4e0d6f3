package dev.attune.e2e.campaign.writes;

import dev.attune.simulator.outcome.InstanceEvent;
import dev.attune.simulator.outcome.RecordedWrite;
import dev.attune.simulator.outcome.WriteResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Records the writes of one environment, and what its instances do. Thread-safe. */
final class EnvironmentLog {
    private final String environment;
    private final List<RecordedWrite> writes = new ArrayList<>();
    private final List<InstanceEvent> events = new ArrayList<>();
    private final Map<String, Map.Entry<String, String>> lastEdits = new HashMap<>();
    private final CanaryStages stages = new CanaryStages();
    private final boolean isProtected;
    private long lastNumber;
    private long decided;

    EnvironmentLog(String environment, boolean isProtected) {
        this.isProtected = isProtected;
        this.environment = environment;
    }

    String environment() {
        return environment;
    }

    boolean isProtected() {
        return isProtected;
    }

    CanaryStages stages() {
        return stages;
    }

    synchronized long nextNumber() {
        return ++lastNumber;
    }

    synchronized void add(RecordedWrite write) {
        writes.add(write);
        if (write.response().outcome() != WriteResponse.Outcome.BUSY) decided++;
    }

    synchronized void add(InstanceEvent event) {
        events.add(event);
    }

    synchronized List<RecordedWrite> writes() {
        return writes.stream().map(stages::classify).toList();
    }

    synchronized List<InstanceEvent> events() {
        return List.copyOf(events);
    }

    /** Returns the number of writes that were not turned away as busy. */
    synchronized long countWrites() {
        return decided;
    }

    synchronized void recordEdit(WorkloadFile file, String key, String value) {
        lastEdits.put(file.address(), Map.entry(key, value));
    }

    /** Returns the key and value of the file's latest checked write, which may still be in flight. */
    synchronized Optional<Map.Entry<String, String>> findLastEdit(WorkloadFile file) {
        return Optional.ofNullable(lastEdits.get(file.address()));
    }

    /** Returns an acknowledged release of a file, after skipping some of the newest. */
    synchronized long findRelease(WorkloadFile file, int skipped) {
        int left = skipped;
        for (int i = writes.size() - 1; i >= 0; i--) {
            RecordedWrite each = writes.get(i);
            if (each.file().equals(file.address()) && each.response().release() > 0 && left-- == 0)
                return each.response().release();
        }
        return 1;
    }
}
