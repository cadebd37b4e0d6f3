package dev.attune.rollout.rules;

import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Rollout;
import java.util.List;
import java.util.Optional;

/** The sentences in which a rollout names an instance, and quotes its reason after a colon. */
public final class RolloutReasons {
    private static final String REJECTED = " rejected the release";
    private static final String FAILED = " could not apply the release";
    private static final String LOST = " is unresponsive";
    private static final String RESTART_FAILED = " failed after its restart";
    private static final String ABSTAINED = " abstained";

    // Earlier versions stored the name of the instance's state in place of a phrase.
    private static final String PHRASES =
            String.join("|", REJECTED, FAILED, LOST, RESTART_FAILED, ABSTAINED, " [A-Z_]+");

    private RolloutReasons() {}

    /** Returns a reason without the text of the instance that it quotes, which may contain a value. */
    public static String withoutInstanceText(String reason) {
        return reason.replaceFirst("(?s)(" + PHRASES + "): .*", "$1");
    }

    /** Returns why an instance that rejected the release, failed or is lost counts against the release. */
    static String describe(InstanceRef instance, InstanceProgress progress) {
        String phrase = progress.state() == InstanceState.REJECTED ? REJECTED : FAILED;
        if (progress.state() == InstanceState.LOST) phrase = LOST;
        if (progress.restarted()) phrase = RESTART_FAILED;
        return instance + phrase + (progress.reason().isEmpty() ? "" : ": " + progress.reason());
    }

    /** Returns a sentence like that of {@code describe}, for a response that no rollout has stored. */
    public static String describeObjection(String instance, boolean rejected, String reason) {
        return instance + (rejected ? REJECTED : FAILED) + (reason.isEmpty() ? "" : ": " + reason);
    }

    /** Names the first instance that abstained; empty if none did. */
    public static Optional<String> describeAbstentions(Rollout rollout) {
        var abstaining = rollout.targets().entrySet().stream()
                .filter(each -> each.getValue().progress().abstains())
                .toList();
        if (abstaining.isEmpty()) return Optional.empty();
        var first = abstaining.get(0);
        String others = abstaining.size() == 1 ? "" : " and " + (abstaining.size() - 1) + " more";
        return first.getValue()
                .progress()
                .findAbstention()
                .map(cause -> first.getKey() + others + ABSTAINED + ": " + cause);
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
