package dev.attune.services.delivery.rollouts.execution;

import dev.attune.rollout.record.Phase;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/** A node's rollout metrics. Thread-safe. */
public final class RolloutMetrics {
    private final Map<Phase, AtomicLong> moves = new EnumMap<>(Phase.class);
    private final AtomicLong answers = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private volatile int running;

    public RolloutMetrics() {
        for (Phase each : Phase.values()) moves.put(each, new AtomicLong());
    }

    void moved(Phase to) {
        AtomicLong count = moves.get(to);
        if (count != null) count.incrementAndGet();
    }

    void answered() {
        answers.incrementAndGet();
    }

    void refused() {
        refused.incrementAndGet();
    }

    void running(int count) {
        running = count;
    }

    /** Rollouts that have not ended, as this node sees them. */
    public long running() {
        return running;
    }

    /** Returns the number of accepted responses from instances. */
    public long answers() {
        return answers.get();
    }

    /** Returns the number of responses that did not match the last directive. */
    public long refusedAnswers() {
        return refused.get();
    }

    /** Reports how often this node moved a rollout to each phase, by the phase's lowercase name. */
    public void moves(BiConsumer<String, Long> each) {
        moves.forEach((phase, count) -> each.accept(phase.name().toLowerCase(Locale.ROOT), count.get()));
    }
}
