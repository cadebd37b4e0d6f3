package dev.attune.rollout.rules;

import dev.attune.model.rollout.ClientSentences;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.TargetCause;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences in which a rollout names an instance, and quotes its reason after a colon. {@code StoredReasons} removes the quote by these phrases. */
public final class RolloutReasons {

    private static final String REJECTED = " rejected the release";
    private static final String FAILED = " could not apply the release";
    private static final String LOST = " is unresponsive";
    private static final String RESTART_FAILED = " failed after its restart";
    private static final String ABSTAINED = " abstained";
    private static final String LEFT_OUT = " dropped out";
    private static final String SKIPPED = " did not restart";
    private static final String UNCHECKED = " could not be checked fully";

    private RolloutReasons() {}

    /** Returns why an instance that rejected the release, failed or is lost counts against the release. */
    static String describe(InstanceRef instance, InstanceProgress progress) {
        return instance + describeRefusal(progress);
    }

    private static String describeRefusal(InstanceProgress progress) {
        String phrase = progress.state() == InstanceState.REJECTED ? REJECTED : FAILED;
        if (progress.state() == InstanceState.LOST) phrase = LOST;
        if (progress.restarted() && progress.cause() != TargetCause.STALLED) phrase = RESTART_FAILED;
        return phrase + (progress.reason().isEmpty() ? "" : ": " + progress.reason());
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

    /** Returns the reason of a newcomer whose refusal does not count. */
    static String describeExcused(InstanceProgress refusal) {
        return TargetCause.EXCUSED_NEWCOMER.encode() + describeRefusal(refusal).strip();
    }

    /** Names the applications that have stopped in an orderly way without a confirmation; empty for none. */
    public static String describeLeft(Collection<String> applications) {
        return applications.isEmpty()
                ? ""
                : "unconfirmed by " + String.join(", ", applications) + ", whose instances shut down";
    }

    private static Optional<String> describeAbsent(Collection<String> applications) {
        return applications.isEmpty()
                ? Optional.empty()
                : Optional.of("unconfirmed by " + String.join(", ", applications) + ", whose instances dropped out");
    }

    /** Returns what a committed rollout has left out or could not check; empty if there is nothing. */
    public static String describeGaps(Rollout rollout) {
        return Stream.of(
                        describeAbsent(FleetRules.listAbsentApplications(rollout)),
                        describeFirst(
                                rollout,
                                LEFT_OUT,
                                progress -> Optional.of(progress.reason())
                                        .filter(reason -> progress.dropped()
                                                && progress.cause().isMissedRestart())),
                        describeFirst(
                                rollout,
                                LEFT_OUT,
                                progress -> Optional.of(progress.reason())
                                        .filter(reason -> progress.cause() == TargetCause.EXCUSED_NEWCOMER)),
                        describeFirst(
                                rollout,
                                LEFT_OUT,
                                progress -> Optional.of(progress.reason())
                                        .filter(reason -> progress.cause() == TargetCause.STUCK)),
                        describeFirst(
                                rollout,
                                SKIPPED,
                                progress -> Optional.of(
                                                "this needs an application that has opted in, with a current SDK")
                                        .filter(cause -> rollout.record()
                                                                .plan()
                                                                .restarts()
                                                                .scope()
                                                        == RestartScope.ALL
                                                && progress.state() == InstanceState.APPLIED
                                                && !progress.isNewcomer()
                                                && !progress.restarted())),
                        describeFirst(rollout, UNCHECKED, progress -> ClientSentences.findUnchecked(progress.reason())),
                        describeAbstentions(rollout),
                        rollout.record().plan().strategy().byMajority()
                                ? describeOutvoted(FleetTally.of(rollout))
                                : Optional.<String>empty())
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
    }

    /** Names the first instance whose objection has not stopped a write; empty if there is none. */
    public static Optional<String> describeOutvoted(FleetTally reports) {
        return reports.findObjection().map(objection -> "the other instances have outvoted an objection: " + objection);
    }

    /** Returns a time as it appears in a reason. */
    public static String formatMillis(long millis) {
        return millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms";
    }

    /** Joins the parts of a reason that are not empty. */
    public static String join(String first, String second) {
        if (first.isEmpty()) return second;
        return second.isEmpty() ? first : first + "; " + second;
    }
}
