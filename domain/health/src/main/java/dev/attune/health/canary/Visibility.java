package dev.attune.health.canary;

import dev.attune.health.bake.HarmRule;
import dev.attune.health.work.Period;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.WorkKind;

/** What the metrics of an application can show about a write. The names travel between nodes. */
public enum Visibility {
    /** One instance alone gets enough work to be judged in three minutes, or is a worker that sends its log. */
    CANARY(""),
    FEW_REQUESTS("has too few requests for a canary"),
    NO_REQUESTS("has reported no recent HTTP requests"),
    NO_REPORTS("reports no metrics (needed: Actuator, and the permission report)");

    private static final int RUNS_MIN = 12;

    private final String gap;

    Visibility(String gap) {
        this.gap = gap;
    }

    /** Returns the visibility in the last 90 seconds. New errors and deaths need no work, so the log of a worker is enough for a canary. */
    public static Visibility of(TrafficLog log) {
        return isOnlyLog(log) ? CANARY : ofWork(log);
    }

    /** Returns whether the application is a worker that reports its log, and too little work to compare. */
    public static boolean isOnlyLog(TrafficLog log) {
        return log.hasLog() && !log.hasHadRequests() && ofWork(log) == NO_REQUESTS;
    }

    private static Visibility ofWork(TrafficLog log) {
        if (!log.isReporting()) return NO_REPORTS;
        Period recent = Period.sum(
                log.readRecent().stream().dropWhile(each -> !each.isHeard()).toList());
        if (recent.listKinds().stream().anyMatch(kind -> isBusy(recent.select(kind), kind))) return CANARY;
        return recent.total().all() == 0 ? NO_REQUESTS : FEW_REQUESTS;
    }

    private static boolean isBusy(Period period, WorkKind kind) {
        double expected =
                period.total().all() / period.steps() / Math.max(1, period.countServing()) * CanaryRule.DEADLINE_STEPS;
        return expected >= (kind == WorkKind.RUNS ? RUNS_MIN : HarmRule.REQUESTS_MIN);
    }

    /** Returns what is missing, as the end of a sentence about the application. */
    public String describeGap() {
        return gap;
    }
}
