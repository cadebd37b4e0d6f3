package dev.attune.health.bake;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Applies the bake time's rule to a canary and its application. It decides the stages that guards leave open. Not thread-safe. */
public final class CanaryRule {
    /** A canary has a value for at least 90 seconds. */
    public static final int STAGE_STEPS = 9;

    /** After three minutes, this rule decides. */
    public static final int DEADLINE_STEPS = 18;

    private final Reference reference;
    private List<Period> steps = List.of();

    /** Takes the time before a recent step as the reference. */
    public CanaryRule(TrafficLog log, long step) {
        reference = log.readReference(step);
    }

    /** Reads the steps since the canaries got the value. The log retains them only if this is called in each step. */
    public void follow(TrafficLog log, long changedStep) {
        steps = log.readSince(changedStep + 1);
    }

    /** Returns the harm to the canaries. */
    public Optional<Harm> findOnCanaries(TrafficLog log, Collection<String> canaries) {
        Reference own = limitTo(each -> each.limitTo(canaries));
        // An instance that has just started is compared with its predecessors.
        if (!own.covers(Period::total))
            own = limitTo(each -> each.limitTo(each.instances().names()));
        return new HarmRule(
                        own, steps.stream().map(each -> each.limitTo(canaries)).toList())
                .find(log.errors)
                .map(HarmRule.Found::harm);
    }

    private Reference limitTo(UnaryOperator<Period> part) {
        return new Reference(
                reference.step(),
                part.apply(reference.usual()),
                part.apply(reference.latest()),
                reference.stepsPerReport(),
                reference.longHistory(),
                reference.steady());
    }

    /** Returns the harm to the whole application, as through a database that its instances share. */
    public Optional<Harm> findOnAll(TrafficLog log) {
        return new HarmRule(reference, steps).find(log.errors).map(HarmRule.Found::harm);
    }
}
