package dev.attune.health.compare;

import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.TrafficLog;
import java.util.List;

/** Finds the instances that are clearly worse than the rest of their application, such as a sick host or a process that has just started. */
public final class Outliers {

    private static final int LATEST_STEPS = 3;
    // Among more instances, a single one hardly changes the total.
    private static final int SUBTRACTED_MAX = 20;

    private Outliers() {}

    /** Returns those of the last 30 seconds. */
    public static List<String> list(TrafficLog log) {
        Reference reference = log.readReference(log.step());
        return list(Period.sumNewest(log.readRecent(), Math.max(LATEST_STEPS, reference.stepsPerReport())), reference);
    }

    /** Returns those of a period, which must include a report of each instance. */
    public static List<String> list(Period now, Reference reference) {
        List<String> names = now.instances().names();
        if (names.size() < 2) return List.of();
        Reference once = new Reference(
                reference.step(), reference.usual(), Period.NONE, reference.stepSeconds(), 1, false, false);
        Period all = now.withoutOperations();
        return names.stream()
                .filter(name -> {
                    Period rest = names.size() > SUBTRACTED_MAX
                            ? all
                            : all.limitTo(names.stream()
                                    .filter(each -> !each.equals(name))
                                    .toList());
                    Observed own = Observed.beside(List.of(name), List.of(all.limitTo(List.of(name))), List.of(rest));
                    return Comparison.findClearest(own, once, Thresholds.SUDDEN).isPresent();
                })
                .toList();
    }
}
