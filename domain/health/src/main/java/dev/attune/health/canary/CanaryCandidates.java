package dev.attune.health.canary;

import dev.attune.health.compare.Outliers;
import dev.attune.health.work.Period;
import dev.attune.health.work.TrafficLog;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Finds the instances that have enough work to be canaries. Callers keep their connections, so new pods and some old ones get little. */
public final class CanaryCandidates {
    private static final int LATEST_STEPS = 3;
    private static final double SHARE_OF_MEAN = 0.5;

    private CanaryCandidates() {}

    /** Returns the instances with at least half the mean work of those that have any, both in the last 90 and in the last 30 seconds, unless they are sick. */
    public static Set<String> listBusy(TrafficLog log) {
        List<Period> steps = log.readRecent();
        Set<String> recent = listBusy(Period.sum(steps));
        Set<String> both = listBusy(Period.sumNewest(steps, LATEST_STEPS));
        both.retainAll(recent);
        Set<String> busy = both.isEmpty() ? recent : both;
        Set<String> well = new TreeSet<>(busy);
        Outliers.list(log).forEach(well::remove);
        return well.isEmpty() ? busy : well;
    }

    private static Set<String> listBusy(Period period) {
        List<String> working = period.listWorking();
        ToDoubleFunction<String> work = name -> period.listKinds().stream()
                .mapToDouble(kind -> period.select(kind).instances().get(name).all())
                .sum();
        double least =
                SHARE_OF_MEAN * working.stream().mapToDouble(work).average().orElse(0);
        return working.stream()
                .filter(each -> work.applyAsDouble(each) >= least
                        && !period.states().get(each).isUnready())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
