package dev.attune.rollout.rules;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Rollout;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences in which a rollout names an instance, and quotes its reason after a colon. */
public final class RolloutReasons {
    /** The start of the reason of an instance that was lost before any of its processes ran the release. */
    static final String NOT_RESTARTED = "it did not restart: ";

    private static final String STALLED = NOT_RESTARTED + "no new process started within ";
    private static final String MISSED_TURN = NOT_RESTARTED + "its host vanished: ";
    private static final String REJECTED = " rejected the release";
    private static final String FAILED = " could not apply the release";
    private static final String LOST = " is unresponsive";
    private static final String RESTART_FAILED = " failed after its restart";
    private static final String ABSTAINED = " abstained";
    private static final String LEFT_OUT = " dropped out";
    private static final String SKIPPED = " did not restart";
    private static final String UNCHECKED = " could not be checked fully";

    // Earlier versions stored the name of the instance's state in place of a phrase.
    private static final String PHRASES =
            String.join("|", REJECTED, FAILED, LOST, RESTART_FAILED, ABSTAINED, UNCHECKED, " [A-Z_]+");

    private RolloutReasons() {}

    /** Returns a reason without the text of the instance that it quotes, which may contain a value. */
    public static String withoutInstanceText(String reason) {
        return reason.replaceFirst("(?s)(" + PHRASES + "): .*", "$1");
    }

    /** Returns why an instance that rejected the release, failed or is lost counts against the release. */
    static String describe(InstanceRef instance, InstanceProgress progress) {
        String phrase = progress.state() == InstanceState.REJECTED ? REJECTED : FAILED;
        if (progress.state() == InstanceState.LOST) phrase = LOST;
        if (progress.restarted() && !isStalled(progress)) phrase = RESTART_FAILED;
        return instance + phrase + (progress.reason().isEmpty() ? "" : ": " + progress.reason());
    }

    /** Returns a sentence like that of {@code describe}, for a response that no rollout has stored. */
    public static String describeObjection(String instance, boolean rejected, String reason) {
        return instance + (rejected ? REJECTED : FAILED) + (reason.isEmpty() ? "" : ": " + reason);
    }

    /** Names the first instance that abstained; empty if none did. */
    public static Optional<String> describeAbstentions(Rollout rollout) {
        return describeFirst(rollout, ABSTAINED, InstanceProgress::findAbstention);
    }

    /** Names the first target that has a cause, and counts the others. */
    private static Optional<String> describeFirst(
            Rollout rollout, String phrase, Function<InstanceProgress, Optional<String>> causes) {
        var found = rollout.targets().entrySet().stream()
                .filter(each -> causes.apply(each.getValue().progress()).isPresent())
                .toList();
        if (found.isEmpty()) return Optional.empty();
        var first = found.get(0);
        String others = found.size() == 1 ? "" : " and " + (found.size() - 1) + " more";
        return causes.apply(first.getValue().progress()).map(cause -> first.getKey() + others + phrase + ": " + cause);
    }

    /** Returns the reason of an instance whose old process hangs, or whose supervisor has started no new one. */
    public static String describeStall(long timeoutMillis) {
        return STALLED + formatMillis(timeoutMillis);
    }

    /** Returns whether a target has the reason of {@link #describeStall}. */
    public static boolean isStalled(InstanceProgress progress) {
        return progress.state() == InstanceState.LOST && progress.reason().startsWith(STALLED);
    }

    /** Returns the reason of a supervisor that has vanished during its turn. */
    public static String describeMissedTurn(String absence) {
        return MISSED_TURN + absence;
    }

    /** Returns whether a target has the reason of {@link #describeMissedTurn}. */
    public static boolean missedTurn(InstanceProgress progress) {
        return progress.dropped() && progress.reason().startsWith(MISSED_TURN);
    }

    static boolean missedRestart(InstanceProgress progress) {
        return progress.dropped() && progress.reason().startsWith(NOT_RESTARTED);
    }

    /** Names the applications that have stopped in an orderly way without a confirmation; empty for none. */
    public static String describeLeft(Collection<String> applications) {
        return applications.isEmpty()
                ? ""
                : "unconfirmed by " + String.join(", ", applications) + ", whose instances shut down";
    }

    /** Returns what a committed rollout has left out or could not check; empty if there is nothing. */
    public static String describeGaps(Rollout rollout) {
        return Stream.of(
                        describeFirst(rollout, LEFT_OUT, progress -> Optional.of(progress.reason())
                                .filter(reason -> missedRestart(progress))),
                        describeFirst(rollout, SKIPPED, progress -> Optional.of(
                                        "this needs an application that has opted in, with a current SDK")
                                .filter(cause ->
                                        rollout.record().plan().restarts().scope() == RestartScope.ALL
                                                && progress.state() == InstanceState.APPLIED
                                                && !progress.restarted())),
                        describeFirst(rollout, UNCHECKED, progress -> Answer.findUnchecked(progress.reason())),
                        describeAbstentions(rollout))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
    }

    /** Returns a time as it appears in a reason. */
    public static String formatMillis(long millis) {
        return millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms";
    }

    /** Joins the parts of a reason that are not empty. */
    public static String join(String first, String second) {
        return String.join(
                "; ",
                List.of(first, second).stream().filter(each -> !each.isEmpty()).toList());
    }
}
