package dev.attune.health.bake;

import dev.attune.health.routes.Responses;
import java.util.List;
import java.util.function.Function;

/** Decides whether harm has ended. It needs no reference, so a new leader can end what an earlier one has found. */
final class RecoveryRule {
    private static final int STEPS_MIN = 6;
    private static final int REQUESTS_MIN = 5;
    private static final double FAILING_MARGIN = 0.05;
    private static final double SHARE_MARGIN = 0.25;
    private static final double SLOWER_FACTOR = 2;
    private static final double SLOWER_SECONDS = 0.01;

    private RecoveryRule() {}

    /** Returns whether the newest of these steps show a recovery. The absence of data is none, unless the harmed instances have left. */
    static boolean hasRecovered(Harm harm, List<Period> steps, TrafficLog log) {
        if (harm.kind() == Harm.Kind.NEW_ERROR)
            return steps.size() >= HarmRule.LASTING_STEPS
                    && log.isReporting()
                    && log.errors.findLastStep(harm.subject()) < log.step() - HarmRule.LASTING_STEPS;
        if (harm.instances().isEmpty())
            return isWell(
                    harm,
                    steps,
                    each -> harm.subject().isEmpty()
                            ? each.total()
                            : each.routes().get(harm.subject()));
        return harm.instances().stream()
                .allMatch(name -> hasLeft(name, steps)
                        || isWell(harm, steps, each -> each.instances().get(name)));
    }

    /** Returns whether the last minute shows the harm on several instances. */
    static boolean isWidespread(Harm harm, List<Period> steps) {
        if (harm.kind() == Harm.Kind.SILENT) return harm.instances().isEmpty();
        if (harm.kind() == Harm.Kind.DIES
                || harm.kind() == Harm.Kind.NEW_ERROR
                || !harm.subject().isEmpty()) return false;
        ResponseTable instances = Period.sum(steps.subList(Math.max(0, steps.size() - STEPS_MIN), steps.size()))
                .instances();
        return instances.names().stream()
                        .map(instances::get)
                        .filter(each -> each.all() >= REQUESTS_MIN && !isWell(harm, each))
                        .count()
                > 1;
    }

    private static boolean hasLeft(String instance, List<Period> steps) {
        List<Period> newest = steps.subList(Math.max(0, steps.size() - HarmRule.LASTING_STEPS), steps.size());
        return newest.size() == HarmRule.LASTING_STEPS
                && newest.stream().anyMatch(Period::isHeard)
                && newest.stream().noneMatch(each -> each.instances().contains(instance));
    }

    private static boolean isWell(Harm harm, List<Period> steps, Function<Period, Responses> subject) {
        Responses now = Responses.NONE;
        for (int length = 1; length <= steps.size(); length++) {
            now = now.plus(subject.apply(steps.get(steps.size() - length)));
            if (length >= STEPS_MIN && now.all() >= REQUESTS_MIN) return isWell(harm, now);
        }
        return false;
    }

    private static boolean isWell(Harm harm, Responses now) {
        boolean serves = now.succeeded() > 0;
        return switch (harm.kind()) {
            case FAILS -> serves && HarmRule.measureShare(harm.kind(), now) < harm.before() + FAILING_MARGIN;
            case REJECTS, REDIRECTS -> serves && HarmRule.measureShare(harm.kind(), now) < harm.before() + SHARE_MARGIN;
            case SLOWS -> now.meanSeconds() < Math.max(SLOWER_FACTOR * harm.before(), harm.before() + SLOWER_SECONDS);
            case DIES, SILENT, NEW_ERROR -> 2 * now.failed() < now.all();
        };
    }
}
