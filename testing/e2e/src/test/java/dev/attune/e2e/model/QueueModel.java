package dev.attune.e2e.model;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The model of a rollout that waits for another one of its file. When it starts, it sets only the keys that its author changed. */
final class QueueModel {
    private static final Set<StepKind> WHILE_QUEUED = EnumSet.of(StepKind.ADVANCE, StepKind.ABORT, StepKind.FAIL_GUARD);

    private final WriteModel writes;
    private final Layers layers;
    private Optional<Write> queued = Optional.empty();
    private @Nullable Write awaited;

    QueueModel(WriteModel writes) {
        this.writes = writes;
        this.layers = writes.layers;
    }

    /** A queue refuses ordinary writes, so the model only lets rollouts end meanwhile. */
    boolean allows(Step step) {
        return queued.isEmpty() || WHILE_QUEUED.contains(step.kind());
    }

    Outcome enqueue(Write write) {
        if (writes.lacksApproval(write.step)) return Outcome.NEEDS_APPROVAL;
        write.state = Write.State.IN_PROGRESS;
        writes.history.add(write);
        queued = Optional.of(write);
        awaited = layers.findRollout(write.step.app()).orElseThrow();
        return Outcome.ROLLING_OUT;
    }

    /** Releases the queued rollout if its file is free. It has no stages, and ends at once. */
    void proceed(Step now) {
        Write waiting = queued.filter(
                        each -> layers.findRollout(each.step.app()).isEmpty())
                .orElse(null);
        if (waiting == null) return;
        queued = Optional.empty();
        Write started = writes.plan(waiting.step, waiting.apps, waiting.values, layers.stable());
        boolean repeatsStop = Objects.requireNonNull(awaited).state == Write.State.ROLLED_BACK
                && !Collections.disjoint(
                        awaited.declaredChanges(App.ALL).entrySet(),
                        started.declaredChanges(App.ALL).entrySet());
        if (started.apps.isEmpty() || repeatsStop) {
            waiting.state = Write.State.REFUSED;
            return;
        }
        writes.history.remove(waiting);
        started.time = now.number();
        writes.release(started, false);
    }
}
