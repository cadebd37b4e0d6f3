package dev.attune.api.rollouts;

/** The words by which a client recognizes what happens to the write of a protected environment. */
public final class ProtectedWrites {
    /** What its rollout does with an inconclusive stage. No other rollout has this value. */
    public static final String UNDECIDED = "proceed";

    /** Starts the note of a write without a stage. */
    public static final String NO_CANARY = "no canary: ";

    /** Starts the notes of a write that comes during an incident. */
    public static final String INCIDENT = "incident: ";

    /** The advice for a writer who waits for a test. */
    public static final String UNTESTED_KEYS =
            "keys that need no test can be listed: attune environment settings ENV --untested-key PATTERN";

    /** The note on a write whose canary may be a client that does not vote. */
    public static final String NON_VOTERS = "clients that do not vote get the value without confirming it";

    /** The end of a summary that counts such clients. */
    public static final String UNCONFIRMED = ", but not confirmed";

    /** Marks the {@code OVERLOADED} response of a write that waits for its turn. That can take minutes. */
    public static final String QUEUED_HEADER = "Attune-Queued";

    /** Starts the message of that response. */
    public static final String WAITS = "An earlier write is being tested on a canary";

    /** The kind of the rules that say what each application gets. */
    public static final String RULE = "protection";

    /** The start of {@link #describeRefresh}. */
    public static final String MUST_REFRESH = "Clients of Spring Cloud Config keep their values until they refresh";

    private ProtectedWrites() {}

    /** Returns the note of a write or an undo that does not reach some instances. */
    public static String describeRefresh(long instances) {
        return MUST_REFRESH + " (instances: " + instances
                + "). A notification channel of type spring-cloud-bus refreshes them.";
    }

    /** Returns whether a rollout delivers such a write. */
    public static boolean isProtected(RolloutResponse rollout) {
        return UNDECIDED.equals(rollout.info().plan().onInconclusive());
    }
}
