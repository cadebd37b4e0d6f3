package dev.attune.e2e.model;

import java.util.Map;

/** The model of {@code tune pin}. It holds a value that a person has chosen, against the policy and the source, and ends with that value. */
final class PinModel {
    private final Layers layers;
    private int pinned = Key.ABSENT;
    private int setByHand = Key.ABSENT;

    PinModel(Layers layers) {
        this.layers = layers;
    }

    void noteRelease(Write write) {
        Integer value = write.namedValues().get(Key.POOL);
        if (value == null) return;
        StepKind kind = write.step.kind();
        if (kind == StepKind.PIN) pinned = value;
        if (kind == StepKind.PIN || kind == StepKind.SET || (kind == StepKind.PUT && write.step.has(Flag.EMERGENCY)))
            setByHand = value;
    }

    Outcome unpin() {
        pinned = Key.ABSENT;
        return Outcome.DONE;
    }

    /** Lets the policy set its key, unless the pin holds. */
    Outcome tune(int value) {
        if (holds()) return Outcome.UNCHANGED;
        if (layers.rollouts.stream().noneMatch(rollout -> rollout.keys().contains(Key.POOL))) unpin();
        return layers.tune(value);
    }

    Content keepIn(Content source) {
        return holdsBack(source) ? source.with(Map.of(Key.POOL, layers.declared.get(Key.POOL))) : source;
    }

    boolean holdsBack(Content source) {
        return holds() && source.get(Key.POOL) != layers.stable().get(Key.POOL);
    }

    private boolean holds() {
        int current = layers.stable().get(Key.POOL);
        return pinned != Key.ABSENT && (current == pinned || current == setByHand);
    }
}
