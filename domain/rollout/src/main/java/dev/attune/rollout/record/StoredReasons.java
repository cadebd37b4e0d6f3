package dev.attune.rollout.record;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The only reader of stored sentences. The binary records of a rollout have no field for a cause, and nodes of the last release read and write
 * them, so a cause is stored as the start of the reason. Wire-stable.
 */
public final class StoredReasons {
    /** The reason of an instance that has lost its connection during a write. */
    public static final String DISCONNECTED = "disconnected";

    /** Starts the reason of a verdict for which the guards did not run to their end. */
    public static final String UNEVALUATED = "the guards could not be evaluated: ";

    private static final List<StepCause> STEP_CAUSES = List.of(StepCause.values());
    private static final List<TargetCause> TARGET_CAUSES = List.of(TargetCause.values());

    private static final Pattern ADVICE = Pattern.compile(
            "\\. (?:If the effect is intended|To test it again), run: (attune repeat \\S+ --\\w+ \\d+(?: --intended)?)$");
    private static final Pattern STOP_OF_STAGE = Pattern.compile("from rollout \\d+, \"it was stopped on the canary ");

    // The phrases of RolloutReasons. Earlier versions stored the name of the instance's state in their place.
    private static final Pattern INSTANCE_TEXT =
            Pattern.compile("(?s)( (?:rejected the release|could not apply the release|is unresponsive"
                    + "|failed after its restart|abstained|could not be checked fully|[A-Z_]+)): .*");
    // The text can contain anything, so it reaches to the last count of lines, or to the end of a truncated reason.
    private static final Pattern LOG_TEXT =
            Pattern.compile("(?s)(template [0-9a-f]{8,}) \\((?:.*\\)(?=, \\d+ lines)|.*)");

    private StoredReasons() {}

    public static boolean isDisconnection(String reason) {
        return reason.equals(DISCONNECTED);
    }

    /** Returns a reason without the text of the instance that it quotes, which may contain a value. */
    public static String withoutInstanceText(String reason) {
        return INSTANCE_TEXT.matcher(reason).replaceFirst("$1");
    }

    /** Returns a reason with only the id of the log template that it quotes, whose text may contain personal data. */
    public static String withoutLogText(String reason) {
        return LOG_TEXT.matcher(reason).replaceFirst("$1");
    }

    /** Returns the start of a reason. After a colon, it quotes an instance or a person. */
    public static String withoutQuote(String reason) {
        return reason.split(": ", 2)[0];
    }

    static StepCause readStepCause(String reason) {
        return find(STEP_CAUSES, StepCause::encode, reason);
    }

    /** The reason of a rejection or a failure is the application's own text, so it has no cause. */
    public static TargetCause readTargetCause(InstanceState state, String reason) {
        if (reason.isEmpty() || state == InstanceState.REJECTED || state == InstanceState.FAILED)
            return TargetCause.OTHER;
        return find(TARGET_CAUSES, TargetCause::encode, reason);
    }

    /** Reads the reason of a verdict, or of its evidence. */
    public static boolean isUnevaluated(String reason) {
        return reason.startsWith(UNEVALUATED);
    }

    private static <T> T find(List<T> causes, Function<T, String> start, String reason) {
        for (T each : causes) if (reason.startsWith(start.apply(each))) return each;
        throw new IllegalArgumentException("causes: " + causes + " (expected: one for any reason)");
    }

    /** Returns the command that an earlier version has put at the end of a reason. */
    public static Optional<String> findRepeatCommand(String reason) {
        return ADVICE.matcher(reason).results().findFirst().map(each -> each.group(1));
    }

    /** Returns whether that command declares the effect as intended. */
    public static boolean advisesIntent(String reason) {
        return findRepeatCommand(reason)
                .filter(each -> each.endsWith("--intended"))
                .isPresent();
    }

    /** Returns a reason without the sentence that has that command. */
    public static String stripAdvice(String reason) {
        return ADVICE.matcher(reason).replaceFirst("");
    }

    /** Returns whether the origin of a stopped edit, as an earlier version has stored it, names the guards of a protected write. */
    public static boolean namesStage(String origin) {
        return STOP_OF_STAGE.matcher(origin).lookingAt();
    }

    /** Returns whether such an origin names a rollback by this author. */
    public static boolean namesAuthor(String origin, String author) {
        return origin.startsWith("by " + author);
    }
}
