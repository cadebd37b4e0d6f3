package dev.attune.api.rollouts;

/** The sentence that tells a reader how to confirm or test again a write that Attune has stopped. */
public final class IntentAdvice {
    private static final String LEAD = "If the effect is intended, run: ";
    private static final String RETEST_LEAD = "To test it again, run: ";

    private IntentAdvice() {}

    /** Returns the command for a write whose effect may be intended. */
    public static String repeatWrite(String environment, long revision) {
        return retestWrite(environment, revision) + " --intended";
    }

    /** Returns the command for a write whose harm may have had another cause. */
    public static String retestWrite(String environment, long revision) {
        return "attune repeat " + environment + " --write " + revision;
    }

    /** Returns the sentence. It has no period, which would be copied with the command. */
    public static String describe(String command) {
        return (command.endsWith("--intended") ? LEAD : RETEST_LEAD) + command;
    }

    /** Returns a reason that ends with the sentence. */
    public static String append(String reason, String command) {
        return reason + ". " + describe(command);
    }
}
