package dev.attune.cli.api;

import dev.attune.api.ApiValues;
import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.RolloutInstanceList;
import dev.attune.api.rollouts.RolloutResponse;
import dev.attune.cli.output.SafeText;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.rollout.OutcomeMessages;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Follows the rollout of a write that outlasts its request, for example because it has a canary or instances restart, and shows its steps. Not thread-safe. */
final class RunningWrite {
    private static final int NAMED_INSTANCES_MAX = 5;
    private static final int REMINDER_SECONDS = 30;

    private final ApiClient client;
    private final ApiPath path;
    private final Consumer<String> messages;
    private final Set<String> shownGaps = new HashSet<>();
    private long stageNanos;
    private long reminders;
    private long shownStep;
    private long withdrawnStep;

    private RunningWrite(ApiClient client, ApiPath path, Consumer<String> messages) {
        this.client = client;
        this.path = path;
        this.messages = messages;
    }

    /**
     * Waits for the end of the rollout, and returns how many of the remaining instances applied it. Fails if it was not released.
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
            rollout = new RunningWrite(client, path, messages).follow();
        } catch (AttuneException e) {
            throw new AttuneException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "The outcome of the write is unknown: " + e.getMessage() + " Run: " + watch,
                    e);
        } finally {
            removeHook(onInterrupt);
        }
        RolloutInfo.Progress progress = rollout.info().progress();
        if (!progress.phase().equals("COMMITTED"))
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, describeFailure(progress));
        String gaps = rollout.restarts() != null || ProtectedWrites.isProtected(rollout) ? progress.reason() : "";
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

    static String describeFailure(RolloutInfo.Progress progress) {
        if (progress.stopped() != null) return OutcomeMessages.describeStopped(progress.reason());
        return progress.phase().startsWith("ABORT")
                ? OutcomeMessages.describeRefused(progress.reason())
                : OutcomeMessages.describeUndone(progress.reason());
    }

    /** Returns the ended rollout. A frozen node uses up the timeout of a request, so the next request goes to another endpoint. */
    private RolloutResponse follow() {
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
                if (ProtectedWrites.isProtected(rollout)) showTest(rollout);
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
                        ? " with the previous release"
                        : " (" + restarts.started() + " of " + info.targets() + ")");
    }

    /** Prints a line for a new step, and one every half minute. */
    private void showTest(RolloutResponse rollout) {
        RolloutInfo.Progress progress = rollout.info().progress();
        if (progress.phase().equals("STAGE")) showStage(rollout);
        else if (progress.phase().equals("DO_COMMIT") && progress.step() != shownStep) {
            shownStep = progress.step();
            messages.accept("releasing to all instances");
        }
    }

    private void showStage(RolloutResponse rollout) {
        RolloutInfo info = rollout.info();
        long planned = Math.round(ApiValues.orEmpty(info.plan().stages()).get(0).seconds());
        if (info.progress().step() != shownStep) {
            if (Boolean.TRUE.equals(info.progress().withdrawn())) {
                showWithdrawal(info.progress());
                return;
            }
            if (!Objects.requireNonNullElse(rollout.states(), Map.of()).containsKey("APPLIED")) return;
            boolean isFirst = stageNanos == 0;
            shownStep = info.progress().step();
            stageNanos = System.nanoTime();
            reminders = 0;
            messages.accept((info.progress().stage() > 1 ? "second test: " : "") + "testing on the canary "
                    + listCanaries() + " for about " + planned + " s");
            if (isFirst) messages.accept(ProtectedWrites.UNTESTED_KEYS);
        }
        showGaps(rollout);
        long due = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - stageNanos) / REMINDER_SECONDS;
        if (due == reminders) return;
        reminders = due;
        long left = planned - due * REMINDER_SECONDS;
        if (left > 0) messages.accept("about " + left + " s left");
        else if (left < 0 && planned + left > 0)
            messages.accept("no verdict yet; at most " + (planned + left) + " s left");
    }

    /** Warns once of each application whose metrics cannot be read from Prometheus, which delays or stops the write. */
    private void showGaps(RolloutResponse rollout) {
        RolloutInfo info = rollout.info();
        for (var stage : ApiValues.orEmpty(rollout.judged())) {
            if (stage.step() != info.progress().step()) continue;
            for (var each : stage.applications())
                if (each.gap() != null && shownGaps.add(each.application()))
                    messages.accept(SafeText.line(
                            "warning: the canary cannot judge " + each.application() + " at present: " + each.gap()));
        }
    }

    private void showWithdrawal(RolloutInfo.Progress progress) {
        if (withdrawnStep == progress.step()) return;
        withdrawnStep = progress.step();
        messages.accept(SafeText.line(progress.reason()));
        messages.accept(
                "no instance has the value now; waiting up to 5 minutes until all are well; a second test may follow");
    }

    private String listCanaries() {
        ApiPath applied = path.resolve("instances").query("state", "APPLIED").query("limit", NAMED_INSTANCES_MAX);
        return client.get(applied, RolloutInstanceList.class).body().instances().stream()
                .map(each -> SafeText.line(each.application() + "/" + each.id()))
                .collect(Collectors.joining(", "));
    }
}
