package dev.attune.health.canary;

import dev.attune.health.bake.HarmRule;
import dev.attune.health.work.PackedTable;
import dev.attune.health.work.Period;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import java.util.List;

/** What the metrics of an application can show about a write. The names travel between nodes. */
public enum Visibility {
    /** One instance alone gets enough requests to be judged in three minutes. */
    CANARY(""),
    FEW_REQUESTS("has too few requests for a canary"),
    NO_REQUESTS("has reported no recent HTTP requests"),
    NO_REPORTS("reports no metrics (needed: Actuator, and the permission report)");

    private final String gap;

    Visibility(String gap) {
        this.gap = gap;
    }

    /** Returns the visibility in the last 90 seconds. */
    public static Visibility of(TrafficLog log) {
        if (!log.isReporting()) return NO_REPORTS;
        List<Period> steps =
                log.readRecent().stream().dropWhile(each -> !each.isHeard()).toList();
        double requests = Period.total(steps, Period::total).all();
        if (requests == 0) return NO_REQUESTS;
        PackedTable<Work> instances = Period.sum(steps).instances();
        long serving = instances.names().stream()
                .filter(each -> instances.get(each).all() > 0)
                .count();
        double expected = requests / steps.size() / Math.max(1, serving) * CanaryRule.DEADLINE_STEPS;
        return expected >= HarmRule.REQUESTS_MIN ? CANARY : FEW_REQUESTS;
    }

    /** Returns what is missing, as the end of a sentence about the application. */
    public String describeGap() {
        return gap;
    }
}
