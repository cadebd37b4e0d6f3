package dev.attune.cli.agent;

import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.KeyStatus.Effect;

/** The effect that new files or variables have on a program. */
public record ProgramEffect(Effect effect, String detail) {
    static final ProgramEffect LIVE = new ProgramEffect(Effect.LIVE, "");

    static final String BROKEN = "the current files of this host fail the check too";

    /** Returns the result for files that were not installed, because of a fault that the host had before. */
    static ProgramEffect blocked(String reason) {
        return new ProgramEffect(Effect.OVERRIDDEN, BROKEN + ": " + reason);
    }

    static ProgramEffect failed(String reason) {
        return new ProgramEffect(Effect.FAILED, reason);
    }

    /** Returns the result for files that stay in place, although the program does not use them yet. */
    static ProgramEffect waiting(String reason) {
        return new ProgramEffect(Effect.RESTART_REQUIRED, reason);
    }

    public boolean isBlocked() {
        return effect == Effect.OVERRIDDEN && detail.startsWith(BROKEN);
    }

    public boolean isFailure() {
        return effect == Effect.FAILED;
    }

    /** Returns whether the program is known not to use the release. */
    public boolean isPending() {
        return isFailure() || effect.isIneffective();
    }

    KeyStatus toStatus(String name) {
        // Only the program knows whether it uses a key.
        return new KeyStatus(name, effect, effect == Effect.LIVE ? KeyStatus.DELIVERED + detail : detail);
    }
}
