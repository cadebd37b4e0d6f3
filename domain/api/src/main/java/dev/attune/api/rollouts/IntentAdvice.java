package dev.attune.api.rollouts;

import java.util.Optional;
import java.util.regex.Pattern;

/** The sentence that tells a reader how to confirm or test again a write that Attune has stopped. */
public final class IntentAdvice {
    private static final String LEAD = "If the effect is intended, run: ";
    private static final String RETEST_LEAD = "To test it again, run: ";
    private static final Pattern AT_END = Pattern.compile(
            "\\. (?:" + LEAD + "|" + RETEST_LEAD + ")(attune repeat \\S+ --\\w+ \\d+(?: --intended)?)$");

    private IntentAdvice() {}

    /** Returns the command for a write that was rolled back in its stage. */
    public static String repeatRollout(String environment, long rollout) {
        return retestRollout(environment, rollout) + " --intended";
    }

    /** Returns the command for a write whose test may have failed for another cause. */
    public static String retestRollout(String environment, long rollout) {
        return "attune repeat " + environment + " --rollout " + rollout;
    }

    /** Returns the command for a write that was undone. */
    public static String repeatWrite(String environment, long revision) {
        return retestWrite(environment, revision) + " --intended";
    }

    /** Returns the command for a write whose undo an unrelated outage may have caused. */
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

    /** Returns the command at the end of a reason. */
    public static Optional<String> findCommand(String reason) {
        return AT_END.matcher(reason).results().findFirst().map(each -> each.group(1));
    }

    /** Returns a reason without the sentence. */
    public static String strip(String reason) {
        return AT_END.matcher(reason).replaceFirst("");
    }
}
