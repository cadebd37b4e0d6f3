package dev.attune.tuning.policy;

import dev.attune.signals.expression.Evaluation;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.SignalQuery;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ThresholdController;
import dev.attune.tuning.decision.Tick;
import dev.attune.tuning.guard.GuardFacts;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The metric inputs of a policy for one tick.
 *
 * @param signals the results of its expressions, by the names that decisions use
 * @param binding whether the key is currently a bottleneck
 */
public record PolicyInputs(SortedMap<String, Evaluation> signals, GuardFacts.Binding binding) {
    public PolicyInputs {
        signals = Collections.unmodifiableSortedMap(new TreeMap<>(signals));
    }

    /** Evaluates the inputs. Must be called on the thread that owns the metric store. */
    public static PolicyInputs read(TuningPolicy policy, SignalQuery query, Facts facts) {
        return read(policy, query, query, facts);
    }

    /**
     * Evaluates the policy's expressions on some of the instances.
     *
     * @param all the instances that a change reaches, whose total and queues limit it
     */
    public static PolicyInputs read(TuningPolicy policy, SignalQuery query, SignalQuery all, Facts facts) {
        TreeMap<String, Evaluation> signals = new TreeMap<>();
        for (Map.Entry<String, Expression> each : policy.signals().entrySet())
            signals.put(each.getKey(), each.getValue().evaluate(query, facts));
        if (policy.method() instanceof Method.ByGoal goal) {
            new GoalReadings(policy, goal, query, facts).addTo(signals);
            Evaluation metric = signals.get("metric");
            if (metric != null && goal.goal().excess(metric.value()) > 0)
                QueueReadings.find(policy).ifPresent(queue -> queue.addTo(signals, all, facts));
        }
        double ceiling = policy.ceiling(all.instanceIds().size());
        if (Double.isFinite(ceiling)) signals.put(Tick.CEILING, new Evaluation(ceiling, "", List.of()));
        return new PolicyInputs(signals, readBinding(policy, query, facts));
    }

    /** Evaluates the inputs of a tick that follows another. A threshold also sees the metric steps between them. */
    public static PolicyInputs read(
            TuningPolicy policy, SignalQuery query, Facts facts, long elapsedMillis, ThresholdController.State state) {
        PolicyInputs current = read(policy, query, facts);
        if (!(policy.method() instanceof Method.ByThreshold threshold)) return current;
        TreeMap<String, Evaluation> signals = new TreeMap<>(current.signals);
        new ThresholdReadings(threshold, query, facts).addTo(signals, elapsedMillis, state.hasFired());
        return new PolicyInputs(signals, current.binding);
    }

    /** Evaluates the policy's {@code binding} condition. */
    public static GuardFacts.Binding readBinding(TuningPolicy policy, SignalQuery query, Facts facts) {
        Expression condition = policy.binding();
        if (condition == null) return GuardFacts.Binding.NOT_ASKED;
        Evaluation binding = condition.evaluate(query, facts);
        if (binding.isMissing()) return GuardFacts.Binding.UNKNOWN;
        return binding.holds() ? GuardFacts.Binding.YES : GuardFacts.Binding.NO;
    }

    /** Returns these inputs with the declared value of the key, if that is a number. */
    public PolicyInputs withDeclared(Setting declared) {
        return with(Tick.DECLARED, declared);
    }

    /** Returns these inputs with the harm that has followed the last change of the key. */
    public PolicyInputs withHarm(StepHarm found) {
        TreeMap<String, Evaluation> all = new TreeMap<>(signals);
        Evaluation.Input description =
                new Evaluation.Input(found.harm().describe(), new Reading(found.gainMax(), 1, 1, ""));
        all.put(Tick.HARM, new Evaluation(found.gainMax(), "", List.of(description)));
        return new PolicyInputs(all, binding);
    }

    /** Returns these inputs with the value to return to, if one of them is missing. */
    public PolicyInputs withFallback(Setting value) {
        return signals.values().stream().anyMatch(Evaluation::isMissing) ? with(Tick.FALLBACK, value) : this;
    }

    private PolicyInputs with(String signal, Setting value) {
        if (!value.isNumber()) return this;
        TreeMap<String, Evaluation> all = new TreeMap<>(signals);
        all.put(signal, new Evaluation(value.number(), "", List.of()));
        return new PolicyInputs(all, binding);
    }

    /** Returns these inputs with every value missing for a reason. */
    public PolicyInputs withAllMissing(String why) {
        TreeMap<String, Evaluation> missing = new TreeMap<>();
        signals.forEach((name, each) -> missing.put(name, new Evaluation(Double.NaN, why, each.inputs())));
        return new PolicyInputs(missing, binding);
    }
}
