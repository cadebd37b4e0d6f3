package dev.attune.cli.agent;

import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.KeyStatus.Effect;

/** The effect that new files or variables have on a program. */
public record Activation(Effect effect, String detail) {
    static final Activation LIVE = new Activation(Effect.LIVE, "");

    static Activation failed(String reason) {
        return new Activation(Effect.FAILED, reason);
    }

    /** Returns the result for files that stay in place, although the program does not use them yet. */
    static Activation waiting(String reason) {
        return new Activation(Effect.RESTART_REQUIRED, reason);
    }

    public boolean isFailure() {
        return effect == Effect.FAILED;
    }

    /** Returns whether the program is known not to use the release. */
    public boolean isPending() {
        return isFailure() || effect.isIneffective();
    }

    KeyStatus toStatus(String name) {
        return new KeyStatus(name, effect, detail);
    }
}
