package dev.attune.model.rollout;

import org.jspecify.annotations.Nullable;

/**
 * A rollout instruction from a node to an instance. It is sent on the instance's subscription after all updates up to
 * {@code revision}, and again after a reconnection.
 *
 * @param rollout the number of the rollout in the instance's environment
 * @param step the step of the rollout record; a response that names another step is refused (R6)
 * @param revision the store revision at which the rollout reached that step
 * @param restarts which instances may respond that they need a restart
 * @param baseline for {@link Kind#RESTART}, the health that the instance reported before it stopped; otherwise empty
 * @param subject for {@link Kind#COMMIT} and {@link Kind#RESTART}, the write whose receipt is requested; null to ask about the latest update
 */
public record Directive(
        Kind kind,
        long rollout,
        long step,
        long revision,
        RestartScope restarts,
        String baseline,
        @Nullable Subject subject) {

    /** The numbers of checked writes start here. Those of rollouts count from 1. */
    public static final long FIRST_WRITE = 1L << 40;

    /**
     * The write that a directive asks about.
     *
     * @param write its id, as updates list it
     * @param needsSwitch whether a process that started with the write must abstain, because it may be about to die of it
     */
    public record Subject(long write, boolean needsSwitch) {}
    /** The requested action. The ordinal is the wire number. */
    public enum Kind {
        /** Validate the new value without using it. */
        PREPARE,
        /** Write the accepted value to disk without using it (R3). */
        STAGE,
        /** Apply the new value, which the preceding updates contain. */
        COMMIT,
        /** Discard the accepted and staged value. */
        ABORT,
        /** Roll back to the previous value, which the preceding updates contain. */
        REVERT,
        /** Restart if that is still needed. The new process responds when it is ready and has stayed up. */
        RESTART,
        /** Confirm that the process which applied the new value is still running. */
        CONFIRM,
        /** Bind and validate a value that nobody has approved, without any side effect, and keep nothing of it. */
        DRY_RUN;

        /** Returns whether the directive comes with the proposed update. */
        public boolean carriesUpdate() {
            return this == PREPARE || this == DRY_RUN;
        }

        /** Returns whether the response is the result of applying a write. */
        public boolean requestsResult() {
            return this == COMMIT || this == RESTART;
        }

        /** Returns whether {@code answer} is a valid response to this directive. */
        public boolean takes(Answer.Kind answer) {
            if (answer == Answer.Kind.RESTART_NEEDED) return this == COMMIT || this == REVERT;
            return switch (this) {
                case PREPARE, DRY_RUN -> answer == Answer.Kind.ACCEPTED || answer == Answer.Kind.REJECTED;
                case STAGE -> answer == Answer.Kind.PREPARED || answer == Answer.Kind.FAILED;
                case COMMIT, RESTART, CONFIRM ->
                    answer == Answer.Kind.APPLIED || answer == Answer.Kind.REJECTED || answer == Answer.Kind.FAILED;
                case ABORT, REVERT -> answer == Answer.Kind.REVERTED || answer == Answer.Kind.FAILED;
            };
        }
    }

    public Directive {
        requirePositive("rollout", rollout);
        requirePositive("step", step);
        requirePositive("revision", revision);
    }

    /** Creates a directive without a subject. */
    public Directive(Kind kind, long rollout, long step, long revision, RestartScope restarts, String baseline) {
        this(kind, rollout, step, revision, restarts, baseline, null);
    }

    /** Creates a directive without a baseline. */
    public Directive(Kind kind, long rollout, long step, long revision, RestartScope restarts) {
        this(kind, rollout, step, revision, restarts, "");
    }

    /** Returns this directive with a baseline. Only {@link Kind#RESTART} carries one. */
    public Directive withBaseline(String health) {
        return kind == Kind.RESTART ? new Directive(kind, rollout, step, revision, restarts, health, subject) : this;
    }

    /** Returns this directive as a request for the receipt of a write. */
    public Directive about(Subject write) {
        return new Directive(kind, rollout, step, revision, restarts, baseline, write);
    }

    /** Creates a directive of a rollout that restarts no instance. */
    public Directive(Kind kind, long rollout, long step, long revision) {
        this(kind, rollout, step, revision, RestartScope.NONE);
    }

    static void requirePositive(String what, long number) {
        if (number < 1) throw new IllegalArgumentException(what + ": " + number + " (expected: >= 1)");
    }
}
