package dev.attune.services.delivery.changes;

import dev.attune.config.change.Change;
import dev.attune.http.RequestMemory;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.memory.NodeLimits;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the number of files in the changes that one request holds. Thread-safe. */
public final class ChangeListLimit {
    private static final int EDIT_BYTES = 400;
    private static final int HEAP_DIVISOR = 16;

    private final AtomicLong files = new AtomicLong();

    /** Adds a change to the total and returns it, or fails with {@code TOO_LARGE}. */
    public Change count(Change change) {
        long filesInHeap = NodeLimits.heapBytes() / EDIT_BYTES;
        long limit = Math.max(Math.min(Change.FILES_MAX, filesInHeap / 4), filesInHeap / HEAP_DIVISOR);
        if (files.addAndGet(change.edits().size()) > limit)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "These changes name more than " + limit
                            + " files (derived from ATTUNE_HEAP). List the changes in pages with a limit.");
        RequestMemory.announce((long) EDIT_BYTES * change.edits().size());
        return change;
    }
}
