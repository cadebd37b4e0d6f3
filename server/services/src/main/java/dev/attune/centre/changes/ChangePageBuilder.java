package dev.attune.centre.changes;

import dev.attune.config.change.Change;
import dev.attune.config.format.ParseMeter;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/** Collects a page of changes, and ends it early if they name many files. Used by one thread at a time. */
final class ChangePageBuilder {
    /** A caller who sets no limit does not expect pages, and gets all changes or {@code TOO_LARGE}. */
    static final int NO_LIMIT = Integer.MAX_VALUE;

    private static final int EDIT_BYTES = 400;
    private static final int HEAP_DIVISOR = 16;

    private final List<Change> changes = new ArrayList<>();
    private final int limit;
    private int files;
    private boolean more;

    ChangePageBuilder(int limit) {
        this.limit = limit;
    }

    /** Returns false if the change belongs on the next page. Fails with {@code OVERLOADED} if there is no memory for it. */
    boolean add(Change change) {
        files += change.edits().size();
        long filesMax = Math.max(Change.FILES_MAX, ParseMeter.heapBytes() / HEAP_DIVISOR / EDIT_BYTES);
        if (limit == NO_LIMIT && files > filesMax)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "These changes name more than " + filesMax
                            + " files (derived from ATTUNE_HEAP). Read them in pages with a limit.");
        more = limit != NO_LIMIT && (changes.size() >= limit || files > Change.FILES_MAX);
        if (more) return false;
        ParseMeter.countWhileReachable(
                change, (long) EDIT_BYTES * change.edits().size());
        changes.add(change);
        return true;
    }

    ChangeService.Page build() {
        return new ChangeService.Page(
                changes,
                more && !changes.isEmpty() ? changes.get(changes.size() - 1).id() : "");
    }
}
