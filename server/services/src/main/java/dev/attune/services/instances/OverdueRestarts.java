package dev.attune.services.instances;

import dev.attune.api.health.Finding;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.model.config.KeyStatus;
import dev.attune.services.base.problems.FirstSeen;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the applications in which a key has waited a day for a restart, on this node's instances. Not thread-safe. */
public final class OverdueRestarts implements ProblemSource {
    private static final long OVERDUE_MILLIS = Duration.ofDays(1).toMillis();
    private static final int KEYS_SHOWN = 3;

    private final Instances instances;
    private final FirstSeen<InstanceScope> waiting = new FirstSeen<>();

    public OverdueRestarts(Instances instances) {
        this.instances = instances;
    }

    /** Returns the keys that need a restart on one of these instances. */
    public static Map<InstanceScope, Set<String>> listWaitingKeys(List<InstanceRecord> instances) {
        Map<InstanceScope, Set<String>> keys = new LinkedHashMap<>();
        for (InstanceRecord instance : instances)
            for (InstanceRecord.State state : instance.states().values()) {
                if (state.keys() == null) continue;
                for (KeyStatus each : state.keys().all())
                    if (each.effect() == KeyStatus.Effect.RESTART_REQUIRED)
                        keys.computeIfAbsent(
                                        new InstanceScope(
                                                instance.spec().environment(),
                                                instance.spec().application()),
                                        first -> new TreeSet<>())
                                .add(each.key());
            }
        return keys;
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        List<OpenProblem> found = new ArrayList<>();
        listWaitingKeys(instances.listRecords()).forEach((scope, names) -> {
            if (nowMillis - waiting.note(scope, nowMillis) >= OVERDUE_MILLIS) found.add(describe(scope, names));
        });
        waiting.endRound();
        return found;
    }

    private static OpenProblem describe(InstanceScope scope, Set<String> keys) {
        String address = scope.environment() + "/" + scope.application();
        String names = keys.stream()
                .limit(KEYS_SHOWN)
                .collect(Collectors.joining(", ", "", keys.size() > KEYS_SHOWN ? ", …" : ""));
        return new OpenProblem(
                ProblemScope.ofApplication(scope.environment(), scope.application()),
                Finding.problem(
                        "restart-overdue",
                        address,
                        "Instances of " + address + " have needed a restart for over a day, to apply " + names + ".",
                        "Restart them, or undo the change. To list them: attune instances " + address));
    }
}
