package dev.attune.cli.command.support;

import static java.util.Map.entry;

import dev.attune.api.rollouts.RolloutInfo;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Translates the constants of the API into the words of the manual and the console. */
public final class ApiWords {

    /** The states whose word is not their name in lower case. */
    private static final Map<String, String> STATES = Map.ofEntries(
            // Rollouts
            entry("PENDING", "starting"),
            entry("CAN_COMMIT", "validating"),
            entry("PRE_COMMIT", "preparing"),
            entry("STAGE", "rolling out"),
            entry("DO_COMMIT", "committing"),
            entry("COMMITTED", "released"),
            entry("ABORTING", "stopping"),
            entry("ABORTED", "refused"),
            entry("ROLLING_BACK", "undoing"),
            entry("ROLLED_BACK", "undone"),
            // Instances
            entry("OFFERED", "pending"),
            entry("ACCEPTED", "validated"),
            entry("REVERTED", "on the previous release"),
            entry("RESTART_PENDING", "waiting for a restart"),
            // Change requests
            entry("REVIEW", "pending approval"));

    private static final Map<String, String> METRIC_KINDS =
            Map.of("level", "gauge", "events", "counter", "distribution", "histogram");

    private ApiWords() {}

    /** Returns the word for the state of a rollout, an instance, a change request or a metric check. */
    public static String state(String name) {
        return STATES.getOrDefault(name, name.toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    /** Returns the word for the phase of a rollout. One that only restarts instances releases nothing, so it completes or fails. */
    public static String phase(RolloutInfo rollout) {
        String phase = rollout.progress().phase();
        RolloutInfo.Restart restart = rollout.plan().restart();
        if (restart != null && restart.pendingOnly() && rollout.progress().ended())
            return phase.equals("COMMITTED") ? "completed" : "failed";
        if (rollout.progress().stopped() != null) return rollout.progress().ended() ? "stopped" : "stopping";
        return state(phase);
    }

    /** Returns the word for the outcome of a write in the history. */
    public static String outcome(String name, @Nullable Boolean stopped) {
        if (stopped != null) return "stopped";
        return name.equals("rolled-back") ? "undone" : name.replace('-', ' ');
    }

    /** Returns an error message of the API with local times, preceded by the outcome if it reports a refused write. */
    public static String describeError(String message) {
        return (message.startsWith("Nothing was published: ") ? "Refused. " : "")
                + TimeFormatter.localizeMessage(message);
    }

    /** Returns the API's name for the word of an instance's state, or for that name in any letter case. */
    public static String parseInstanceState(String word) {
        // The API has one state for the instances that are lost and those that have left.
        if (word.equalsIgnoreCase("left")) return "LOST";
        return STATES.entrySet().stream()
                .filter(each -> each.getValue().equalsIgnoreCase(word))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(word.toUpperCase(Locale.ROOT));
    }

    /** Returns an action of the audit log, named after the command that performs it. */
    public static String action(String name) {
        return switch (name) {
            case "gray.publish", "gray.change" -> "canary.set";
            case "gray.promote" -> "canary.release";
            case "gray.drop" -> "canary.drop";
            default -> name;
        };
    }

    public static String metricKind(String name) {
        return METRIC_KINDS.getOrDefault(name, name);
    }
}
