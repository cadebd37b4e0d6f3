package dev.attune.services.instances;

import dev.attune.api.health.Finding;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.services.base.problems.FirstSeen;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Finds this node's instances that stay connected but do not report on a release, as a frozen process does. Not thread-safe. */
public final class LaggingInstances implements ProblemSource {
    private static final long LAG_MILLIS = 30_000;

    private final Instances instances;
    private final Supplier<Predicate<InstanceRecord.Spec>> rolloutTargets;
    private final FirstSeen<Lag> waiting = new FirstSeen<>();

    /** It has the reported release, so that an instance that keeps up with frequent writes starts over with each report. */
    private record Lag(InstanceRecord.Spec instance, long connectedMillis, String file, long reported) {}

    /** @param rolloutTargets finds the instances of unfinished rollouts. They may be waiting for their turn, and their rollout shows their state */
    public LaggingInstances(Instances instances, Supplier<Predicate<InstanceRecord.Spec>> rolloutTargets) {
        this.instances = instances;
        this.rolloutTargets = rolloutTargets;
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        List<Lag> lags = new ArrayList<>();
        instances.listRecords().forEach(each -> lags.addAll(listLags(each)));
        if (!lags.isEmpty()) {
            Predicate<InstanceRecord.Spec> inRollout = rolloutTargets.get();
            lags.removeIf(each -> inRollout.test(each.instance));
        }

        Map<InstanceScope, Lag> examples = new LinkedHashMap<>();
        for (Lag each : lags)
            if (nowMillis - waiting.note(each, nowMillis) >= LAG_MILLIS)
                examples.putIfAbsent(new InstanceScope(each.instance.environment(), each.instance.application()), each);
        waiting.endRound();
        return examples.values().stream().map(LaggingInstances::describe).toList();
    }

    /** Only reported files count, because the clients of other config servers never report. */
    private static List<Lag> listLags(InstanceRecord instance) {
        List<Lag> lags = new ArrayList<>();
        instance.states().forEach((file, state) -> {
            long offered = instance.offered().getOrDefault(file, state.release());
            // A rejection stays in the report after its release is rolled back.
            if (state.applied() ? offered != state.release() : offered > state.release())
                lags.add(new Lag(instance.spec(), instance.connectedMillis(), file, state.release()));
        });
        return lags;
    }

    private static OpenProblem describe(Lag lag) {
        String address = lag.instance.environment() + "/" + lag.instance.application();
        return new OpenProblem(
                ProblemScope.ofApplication(lag.instance.environment(), lag.instance.application()),
                Finding.problem(
                        "instance-behind",
                        address,
                        "Instance " + lag.instance.id() + " of " + address + " has not confirmed its latest release of "
                                + lag.file + " for over 30 seconds, and may run old values.",
                        "Check whether its process is frozen or overloaded. Others may be behind too: attune instances "
                                + address));
    }
}
