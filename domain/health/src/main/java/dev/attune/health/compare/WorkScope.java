package dev.attune.health.compare;

import dev.attune.health.work.WorkKind;
import java.util.function.Predicate;

/** The work that a line of the {@link Thresholds} is about: of some kinds, their total, each of their operations, or both. */
public record WorkScope(Predicate<WorkKind> kinds, boolean hasTotal, boolean hasOperations) {
    static final WorkScope REQUESTS = new WorkScope(each -> each == WorkKind.REQUESTS, true, false);
    static final WorkScope ROUTES = REQUESTS.operations();
    static final WorkScope WORK = new WorkScope(WorkKind::isOwn, true, false);
    static final WorkScope OTHER_WORK = new WorkScope(WorkKind.OTHERS::contains, true, true);
    static final WorkScope RETRIED = OTHER_WORK.where(WorkKind::isRetried);
    static final WorkScope RUNS = OTHER_WORK.where(each -> each == WorkKind.RUNS);
    static final WorkScope CALLS = OTHER_WORK.where(WorkKind::isAwaited);

    static final WorkScope CALLEES = new WorkScope(each -> each == WorkKind.OUTGOING, false, true);

    WorkScope where(Predicate<WorkKind> condition) {
        return new WorkScope(kinds.and(condition), hasTotal, hasOperations);
    }

    WorkScope operations() {
        return new WorkScope(kinds, false, true);
    }

    /** Returns whether it is about single routes of HTTP requests. */
    public boolean isOfRoutes() {
        return !hasTotal && kinds.test(WorkKind.REQUESTS);
    }
}
