package dev.attune.services.delivery.changes;

import dev.attune.config.change.Change;
import java.util.ArrayList;
import java.util.List;

/** Collects a page of changes, and ends it early if they name many files. Used by one thread at a time. */
final class ChangePageBuilder {
    /** A caller who sets no limit does not expect pages, and gets all changes or {@code TOO_LARGE}. */
    static final int NO_LIMIT = Integer.MAX_VALUE;

    private final List<Change> changes = new ArrayList<>();
    private final ChangeListLimit memory = new ChangeListLimit();
    private final int limit;
    private int files;
    private boolean more;

    ChangePageBuilder(int limit) {
        this.limit = limit;
    }

    /** Returns false if the change belongs on the next page. Fails with {@code OVERLOADED} if there is no memory for it. */
    boolean add(Change change) {
        files += change.edits().size();

        more = limit != NO_LIMIT && (changes.size() >= limit || files > Change.FILES_MAX);
        if (more) return false;
        changes.add(memory.count(change));
        return true;
    }

    ChangeService.Page build() {
        return new ChangeService.Page(
                changes,
                more && !changes.isEmpty() ? changes.get(changes.size() - 1).id() : "");
    }
}
