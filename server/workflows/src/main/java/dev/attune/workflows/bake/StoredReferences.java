package dev.attune.workflows.bake;

import dev.attune.config.instance.InstanceScope;
import dev.attune.health.bake.ReferenceSummary;
import dev.attune.signals.series.Steps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Passes the usual traffic of applications from one leader to the next, for the writes in its first minutes. Not thread-safe. */
final class StoredReferences {
    private static final int STORE_STEPS = 90;
    private static final int RETRY_STEPS = 3;
    // After this time, the leader knows the traffic itself.
    private static final int INHERITED_STEPS = 30;
    // After this time, each application that is still there has reported.
    private static final int EXPECTED_STEPS = 9;

    private final BakeContext context;
    private final Steps steps;
    private final Map<InstanceScope, ReferenceSummary> inherited = new HashMap<>();
    private final Map<InstanceScope, Long> dueMillis = new HashMap<>();

    StoredReferences(BakeContext context) {
        this.context = context;
        this.steps = context.traffic().steps();
    }

    /** Begins a leadership with what is stored. */
    void inherit(Map<InstanceScope, BakeCheckpoint> checkpoints, long nowMillis) {
        inherited.clear();
        dueMillis.clear();
        checkpoints.forEach((application, each) -> {
            if (each.reference().isCurrent(steps.at(nowMillis))) inherited.put(application, each.reference());
        });
    }

    /** Returns null if no earlier leader has left a recent one. */
    @Nullable ReferenceSummary find(InstanceScope application) {
        return inherited.get(application);
    }

    /** Returns the applications that an earlier leader knew, while they may not have reported to this one yet. */
    Set<InstanceScope> listExpected(long nowMillis) {
        return hasLedFor(EXPECTED_STEPS, nowMillis) ? Set.of() : inherited.keySet();
    }

    private boolean hasLedFor(int count, long nowMillis) {
        return context.traffic().sinceMillis() < nowMillis - steps.times(count);
    }

    /** Stores the present traffic of these applications every 15 minutes. */
    void refresh(List<InstanceScope> applications, long nowMillis) {
        if (hasLedFor(INHERITED_STEPS, nowMillis)) inherited.clear();
        dueMillis.values().removeIf(each -> each <= nowMillis);
        for (InstanceScope application : applications) {
            if (dueMillis.containsKey(application)) continue;
            Optional<ReferenceSummary> present = context.traffic().read(application, nowMillis, ReferenceSummary::read);
            present.ifPresent(each -> context.store()
                    .accept(new BakeCheckpoint(each, List.of(), List.of(), List.of(), "").store(application)));
            dueMillis.put(application, nowMillis + steps.times(present.isPresent() ? STORE_STEPS : RETRY_STEPS));
        }
    }
}
