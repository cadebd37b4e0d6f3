package dev.attune.services.base.compaction;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.SystemKeys;
import java.util.ArrayList;
import java.util.List;

/** Maps past times to the revisions that were current then, oldest first. The store itself has no timestamps. */
record RevisionTimeIndex(List<Mark> marks) {
    static final RevisionTimeIndex NONE = new RevisionTimeIndex(List.of());

    // The number of marks per retention period.
    private static final int STEPS = 12;
    private static final long STEP_MILLIS_MIN = 60_000;

    /** Records that {@code revision} was the newest at {@code millis}, in epoch milliseconds. */
    record Mark(long millis, long revision) {}

    RevisionTimeIndex {
        marks = List.copyOf(marks);
    }

    /**
     * Returns the index with a mark for now, or this index if the last mark is too recent or nothing was written since.
     */
    RevisionTimeIndex with(long now, long revision, long keepMillis) {
        Mark last = marks.isEmpty() ? null : marks.get(marks.size() - 1);
        long step = Math.max(STEP_MILLIS_MIN, keepMillis / STEPS);
        // Writing a mark creates a revision too, which alone must not cause another mark.
        if (last != null && (revision <= last.revision() + 1 || (last.millis() <= now && now - last.millis() < step)))
            return this;
        List<Mark> all = new ArrayList<>(marks);
        // Drops the marks from the future, which a clock that jumped back would retain for too long.
        all.removeIf(each -> each.millis() > now);
        all.add(new Mark(now, revision));
        while (all.size() > 1 && all.get(1).millis() <= now - keepMillis) all.remove(0);
        return new RevisionTimeIndex(all);
    }

    /** Returns the revision of the last mark at or before {@code millis}; 0 if there is none. */
    long revisionAt(long millis) {
        long found = 0;
        for (Mark each : marks) if (each.millis() <= millis) found = each.revision();
        return found;
    }

    static Bytes key() {
        return SystemKeys.of("history/marks");
    }

    Bytes encode() {
        return Records.write(this);
    }

    static RevisionTimeIndex decode(Bytes stored) {
        return Records.read(stored, RevisionTimeIndex.class);
    }
}
