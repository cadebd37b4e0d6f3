package dev.attune.health.canary;

import dev.attune.health.work.Period;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import dev.attune.health.work.WorkProgress;
import java.util.Collection;
import java.util.function.ToDoubleFunction;

/** Tells the effect that an author may intend, such as a maintenance page, from one that nobody does. */
public final class CanaryEffect {
    private static final double SHARE_MARGIN = 0.02;
    private static final double SLOWER_FACTOR = 1.2;

    private CanaryEffect() {}

    /**
     * Returns whether the canaries differ from the other instances by 503 or 4xx responses, redirects, slowness or unreadiness, and by no
     * other failure or hang.
     *
     * @param period the time since they got the value
     */
    public static boolean mayBeIntended(Period period, Collection<String> canaries, double stepSeconds) {
        Period own = period.limitTo(canaries);
        Period others = period.limitTo(period.instances().names().stream()
                .filter(each -> !canaries.contains(each))
                .toList());
        if (WorkProgress.of(own, others, stepSeconds) == WorkProgress.STUCK) return false;
        boolean differs = !own.listUnready().isEmpty();
        for (WorkKind kind : period.listKinds()) {
            Work canary = own.select(kind).total();
            Work baseline = others.select(kind).total();
            if (hasMore(canary, baseline, each -> each.failed() + each.abandoned())) return false;
            differs |= hasMore(canary, baseline, each -> each.unavailable() + each.refused() + each.redirected())
                    || canary.meanSeconds() > SLOWER_FACTOR * baseline.meanSeconds();
        }
        return differs;
    }

    private static boolean hasMore(Work canary, Work baseline, ToDoubleFunction<Work> outcomes) {
        return outcomes.applyAsDouble(canary) / Math.max(1, canary.all())
                > outcomes.applyAsDouble(baseline) / Math.max(1, baseline.all()) + SHARE_MARGIN;
    }
}
