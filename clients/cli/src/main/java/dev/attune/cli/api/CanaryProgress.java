package dev.attune.cli.api;

import dev.attune.api.ApiValues;
import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.RolloutInstanceList;
import dev.attune.api.rollouts.RolloutResponse;
import dev.attune.cli.output.SafeText;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Shows the steps of a protected write, and how long its canary has left. Not thread-safe. */
final class CanaryProgress {
    private static final int REMINDER_SECONDS = 30;
    private static final int CANARIES_NAMED = 5;

    private final ApiClient client;
    private final ApiPath path;
    private final Consumer<String> messages;
    private long stageNanos;
    private long reminders;
    private long shownStep;
    private long withdrawnStep;

    CanaryProgress(ApiClient client, ApiPath path, Consumer<String> messages) {
        this.client = client;
        this.path = path;
        this.messages = messages;
    }

    static boolean isProtected(RolloutResponse rollout) {
        return ProtectedWrites.UNDECIDED.equals(rollout.info().plan().onInconclusive());
    }

    /** Prints a line for a new step, and one every half minute. */
    void show(RolloutResponse rollout) {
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
        long due = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - stageNanos) / REMINDER_SECONDS;
        if (due == reminders) return;
        reminders = due;
        long left = planned - due * REMINDER_SECONDS;
        if (left > 0) messages.accept("about " + left + " s left");
        else if (left < 0 && planned + left > 0)
            messages.accept("no verdict yet; at most " + (planned + left) + " s left");
    }

    private void showWithdrawal(RolloutInfo.Progress progress) {
        if (withdrawnStep == progress.step()) return;
        withdrawnStep = progress.step();
        messages.accept(SafeText.line(progress.reason()));
        messages.accept(
                "no instance has the value now; waiting up to 5 minutes until all are well; a second test may follow");
    }

    private String listCanaries() {
        ApiPath applied = path.resolve("instances").query("state", "APPLIED").query("limit", CANARIES_NAMED);
        return client.get(applied, RolloutInstanceList.class).body().instances().stream()
                .map(each -> SafeText.line(each.application() + "/" + each.id()))
                .collect(Collectors.joining(", "));
    }
}
