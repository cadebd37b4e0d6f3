package dev.attune.simulator.outcome;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One write of a file, as its writer saw it. All times of a history are milliseconds on one clock.
 *
 * @param id unique in its history; also the value that the write sets, unless it repeats earlier values
 * @param values the keys that it sets
 * @param endMillis when the writer had its outcome, or gave up
 * @param response the last one; after an open outcome, that is the end of the rollout
 * @param retry the last response to the retries with its request id; null if there were none
 */
public record RecordedWrite(
        String id,
        Mode mode,
        String file,
        Map<String, String> values,
        long startMillis,
        long endMillis,
        WriteResponse response,
        @Nullable WriteResponse retry) {
    public RecordedWrite {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** Creates a write that was not retried. */
    public RecordedWrite(
            String id,
            Mode mode,
            String file,
            Map<String, String> values,
            long startMillis,
            long endMillis,
            WriteResponse response) {
        this(id, mode, file, values, startMillis, endMillis, response, null);
    }

    /** The ways to write. */
    public enum Mode {
        CHECKED,
        IMMEDIATE,
        ROLLBACK,
        CANARY_RELEASE,
        ROLLOUT,
        /** A checked write that a protected environment took through a canary. */
        PROTECTED;

        boolean isRollout() {
            return this == ROLLOUT || this == PROTECTED;
        }

        boolean mayBeUrgent() {
            return this == IMMEDIATE || this == ROLLBACK;
        }
    }

    boolean overlaps(RecordedWrite other) {
        return startMillis <= other.latestEndMillis() && other.startMillis <= latestEndMillis();
    }

    /** Returns a time by which the write had ended. */
    long latestEndMillis() {
        return response.outcome().isFinal() ? endMillis : Long.MAX_VALUE;
    }

    @Override
    public String toString() {
        return startMillis + ".." + endMillis + " " + id + " " + mode + " " + file + " " + values + ": "
                + response.outcome() + " " + response.text()
                + (retry == null ? "" : "; retry: " + retry.outcome() + " " + retry.text());
    }
}
