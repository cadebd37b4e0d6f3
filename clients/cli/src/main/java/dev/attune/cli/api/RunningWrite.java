package dev.attune.cli.api;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.RolloutInstanceList;
import dev.attune.api.rollouts.RolloutResponse;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Follows the rollout of a write that outlasts its request, for example because it has a canary or instances restart. */
final class RunningWrite {
    private static final int NAMED_INSTANCES_MAX = 5;

    private RunningWrite() {}

    /**
     * Waits for the end of the rollout, and returns how many of the remaining instances applied it. Fails if it was aborted or rolled back.
     *
     * @param address the value of the header {@code Attune-Rollout}
     */
    static String await(ApiClient client, String address, Consumer<String> messages) {
        String environment = address.substring(0, address.lastIndexOf('/'));
        String number = address.substring(environment.length() + 1);
        ApiPath path = ApiPath.environment(environment).resolve("rollouts", number);
        String watch = "attune rollout watch " + client.nameRollout(environment, number);
        Thread onInterrupt = new Thread(() -> messages.accept("The write goes on. To follow it, run: " + watch));
        Runtime.getRuntime().addShutdownHook(onInterrupt);
        RolloutResponse rollout;
        try {
            rollout = follow(client, path, messages);
        } catch (AttuneException e) {
            throw new AttuneException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "The outcome of the write is unknown: " + e.getMessage() + " Run: " + watch,
                    e);
        } finally {
            removeHook(onInterrupt);
        }
        RolloutInfo.Progress progress = rollout.info().progress();
        if (!progress.phase().equals("COMMITTED")) {
            String outcome =
                    progress.phase().equals("ABORTED") ? "Nothing was published: " : "The release was rolled back: ";
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, outcome + progress.reason());
        }
        String gaps = rollout.restarts() != null || CanaryProgress.isProtected(rollout) ? progress.reason() : "";
        if (!gaps.isEmpty()) messages.accept("warning: " + gaps);
        Map<String, Integer> states = Objects.requireNonNullElse(rollout.states(), Map.of());
        if (states.containsKey("LOST"))
            for (var each : client.get(
                            path.resolve("instances").query("state", "LOST").query("limit", NAMED_INSTANCES_MAX),
                            RolloutInstanceList.class)
                    .body()
                    .instances())
                // The gaps cover the instances that were left out for a cause.
                if (each.left() == null && (gaps.isEmpty() || each.cause() == null))
                    messages.accept("warning: no response from " + each.application() + "/" + each.id()
                            + ", which will get the release later");
        int delivered = Objects.requireNonNullElse(rollout.unconfirmed(), 0);
        int applied = states.getOrDefault("APPLIED", 0) - delivered;
        int running = rollout.info().targets() - Objects.requireNonNullElse(rollout.left(), 0);
        String ofAll = " of " + running + " instances";
        if (delivered == 0) return "applied on " + applied + ofAll;
        return applied == 0
                ? "delivered to " + delivered + ofAll + ProtectedWrites.UNCONFIRMED
                : "applied on " + applied + ofAll + "; delivered to " + delivered + " more"
                        + ProtectedWrites.UNCONFIRMED;
    }

    /** Returns the ended rollout. A frozen node uses up the timeout of a request, so the next request goes to another endpoint. */
    private static RolloutResponse follow(ApiClient client, ApiPath path, Consumer<String> messages) {
        CanaryProgress canary = new CanaryProgress(client, path, messages);
        ApiPath next = path;
        String shown = "";
        int failures = 0;
        while (true) {
            try {
                RolloutResponse rollout =
                        client.get(next, RolloutResponse.class).body();
                RolloutInfo.Progress progress = rollout.info().progress();
                client.cancelIfRequested(rollout);
                if (progress.ended()) return rollout;
                String now = describeRestarts(rollout);
                if (!now.isEmpty() && !now.equals(shown)) messages.accept(now);
                shown = now;
                if (CanaryProgress.isProtected(rollout)) canary.show(rollout);
                next = path.query("wait", 1).query("after", progress.step());
                failures = 0;
            } catch (AttuneException e) {
                if (e.code() != ErrorCode.UNAVAILABLE || ++failures >= client.countEndpoints()) throw e;
            }
        }
    }

    private static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is ending, and the hook has said so.
        }
    }

    /** Returns which instances have their turn; empty if none has. */
    private static String describeRestarts(RolloutResponse rollout) {
        RolloutResponse.Restarts restarts = rollout.restarts();
        if (restarts == null || restarts.restarting().isEmpty()) return "";
        RolloutInfo info = rollout.info();
        return "rollout " + info.number()
                + (info.plan().restart() == null ? " is restarting or reloading " : " is restarting ")
                + String.join(", ", restarts.restarting())
                + (info.progress().phase().equals("ROLLING_BACK")
                        ? " to roll it back"
                        : " (" + restarts.started() + " of " + info.targets() + ")");
    }
}
