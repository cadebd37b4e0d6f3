package dev.attune.api.rollouts;

/** The words by which a client recognizes what happens to the write of a protected environment. */
public final class ProtectedWrites {
    /** What its rollout does with an inconclusive stage. No other rollout has this value. */
    public static final String UNDECIDED = "proceed";

    /** Starts the note of a write without a stage. */
    public static final String NO_CANARY = "no canary: ";

    /** Starts the message of {@code OVERLOADED} while a write waits for its turn. That can take minutes. */
    public static final String WAITS = "An earlier write is being tested on a canary";

    /** The kind of the rules that say what each application gets. */
    public static final String RULE = "protection";

    private ProtectedWrites() {}
}
