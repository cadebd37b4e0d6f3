package dev.attune.health.canary;

import dev.attune.health.bake.Harm;
import dev.attune.health.bake.HarmRule;
import dev.attune.health.guards.CanaryCondition;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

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
        Reference own = reference.limitTo(each -> each.limitTo(canaries));
        // An instance that has just started is compared with its predecessors.
        if (!own.covers(Period.ALL))
            own = reference.limitTo(each -> each.limitTo(each.instances().names()));
        return new HarmRule(
                        own, steps.stream().map(each -> each.limitTo(canaries)).toList())
                .find(log.errors())
                .map(HarmRule.Found::harm)
                .filter(each -> each.symptom() != Symptom.SLOWS || isSlowerThanOthers(each, canaries));
    }

    /** The work of single instances has no routes, so another mix of requests looks slower on all of them. */
    private boolean isSlowerThanOthers(Harm harm, Collection<String> canaries) {
        Period all = Period.sumNewest(steps, STAGE_STEPS);
        List<String> others = all.instances().names().stream()
                .filter(each -> !canaries.contains(each))
                .toList();
        return !(2 * all.limitTo(others).total().meanSeconds() > harm.after());
    }

    /** Returns what the canaries report about themselves. */
    CanaryCondition readCondition(TrafficLog log, Collection<String> canaries, long changedStep) {
        return CanaryCondition.read(log, reference, canaries, changedStep);
    }

    /** Returns whether the status of most requests is unknown, so that the guards see no failure. */
    boolean lacksStatus() {
        Work all = Period.total(steps, Period::total);
        return 2 * all.unknown() > all.all();
    }

    /** Returns the harm to the whole application, as through a database that its instances share. */
    public Optional<Harm> findOnAll(TrafficLog log) {
        return new HarmRule(reference, steps).find(log.errors()).map(HarmRule.Found::harm);
    }
}
