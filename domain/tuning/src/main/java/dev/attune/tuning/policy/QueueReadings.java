package dev.attune.tuning.policy;

import dev.attune.signals.expression.Evaluation;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalQuery;
import dev.attune.tuning.decision.Tick;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the queue of the thread pool that a goal tunes, from the gauges of the starter's adapter. Immutable. */
record QueueReadings(SizeUsage usage, Selector waiting, Selector capacity) {
    /** Returns the reader for a policy's key. A preset may also tune another key, to which a placeholder in the pool's size refers. */
    static Optional<QueueReadings> find(TuningPolicy policy) {
        if (!(policy.method() instanceof Method.ByGoal goal)) return Optional.empty();
        SizeUsage usage = new SizeUsage(policy, policy.keys().get(0));
        return Stream.of("executor", "jetty")
                .filter(adapter -> usage.adapterName().equals(adapter)
                        || (goal.preset() && goal.metric().selectors().contains(select(adapter, "waiting"))))
                .findFirst()
                .map(adapter ->
                        new QueueReadings(usage, select(adapter, "waiting"), select(adapter, "queue_capacity")));
    }

    private static Selector select(String adapter, String gauge) {
        return Selector.of("adapter_" + adapter + "_" + gauge);
    }

    List<Selector> selectors() {
        return List.of(waiting, capacity);
    }

    /** Adds the free places and the rate of the queue that would overflow first; nothing if no instance reports a capacity. */
    void addTo(Map<String, Evaluation> signals, SignalQuery query, Facts facts) {
        double worstFree = Double.NaN;
        double worstRate = Double.NaN;
        for (String id : query.instanceIds()) {
            SignalQuery instance = query.onInstance(id);
            double free =
                    instance.last(capacity).value() - instance.last(waiting).value();
            if (Double.isNaN(free)) continue;
            double rate = usage.measureRate(instance, facts);
            // An instance that has just started has no rate yet, and counts only if no other has one.
            if (!(worstRate > 0) || free * worstRate < worstFree * rate) {
                worstFree = Math.max(0, free);
                worstRate = rate;
            }
        }
        if (Double.isFinite(worstFree)) signals.put(Tick.QUEUE_FREE, new Evaluation(worstFree, "", List.of()));
        if (Double.isFinite(worstRate)) signals.put(Tick.QUEUE_RATE, new Evaluation(worstRate, "", List.of()));
    }
}
