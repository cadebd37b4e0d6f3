package dev.attune.health.compare;

import dev.attune.health.work.WorkKind;
import java.util.function.Predicate;

/** The work that a line of the {@link Thresholds} is about: of some kinds, their total, each of their operations, or both. */
public record Scope(Predicate<WorkKind> kinds, boolean hasTotal, boolean hasOperations) {
    static final Scope REQUESTS = new Scope(each -> each == WorkKind.REQUESTS, true, false);
    static final Scope ROUTES = REQUESTS.operations();
    static final Scope WORK = new Scope(WorkKind::isOwn, true, false);
    static final Scope OTHER_WORK = new Scope(WorkKind.OTHERS::contains, true, true);
    static final Scope RETRIED = OTHER_WORK.where(WorkKind::isRetried);
    static final Scope RUNS = OTHER_WORK.where(each -> each == WorkKind.RUNS);
    static final Scope CALLS = OTHER_WORK.where(WorkKind::isAwaited);

    static final Scope CALLEES = new Scope(each -> each == WorkKind.OUTGOING, false, true);

    Scope where(Predicate<WorkKind> condition) {
        return new Scope(kinds.and(condition), hasTotal, hasOperations);
    }

    Scope operations() {
        return new Scope(kinds, false, true);
    }

    /** Returns whether it is about single routes of HTTP requests. */
    public boolean isOfRoutes() {
        return !hasTotal && kinds.test(WorkKind.REQUESTS);
    }
}
