package dev.attune.cli.command.rollout;

import static dev.attune.api.ApiValues.orEmpty;
import static java.util.Objects.requireNonNullElse;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.RolloutResponse;
import dev.attune.api.rollouts.StageAssessment;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.KeyStatusReport;
import dev.attune.cli.command.support.ApiWords;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.SafeText;
import dev.attune.cli.output.Terminal;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Watches a rollout until it ends. It redraws the status on a terminal, and otherwise prints a line of text or JSON for
 * each change.
 */
final class RolloutView {
    private static final long RETRY_MILLIS = 150;
    private static final long OUTAGE_TIMEOUT_NANOS = 60_000_000_000L;
    private static final int BAR = 30;

    private final CommandContext context;
    private final ApiPath path;
    private final boolean lines;
    private int drawn;
    private String last = "";

    /** @param lines whether JSON output has a line for every change, instead of only the final state */
    RolloutView(CommandContext context, ApiPath path, boolean lines) {
        this.context = context;
        this.path = path;
        this.lines = lines;
    }

    /** Waits until the rollout ends, and returns the exit code. Ctrl-C cancels only a write that the client has just stored. */
    int follow(ApiClient client) throws InterruptedException {
        if (!client.hasStoredWrite()) return poll(client);
        context.cancellation().begin();
        try {
            return poll(client);
        } finally {
            context.cancellation().end();
        }
    }

    private int poll(ApiClient client) throws InterruptedException {
        long silentSince = System.nanoTime();
        ApiPath next = path;
        while (true) {
            try {
                var response = client.get(next, RolloutResponse.class);
                RolloutInfo.Progress progress = response.body().info().progress();
                // A long poll: it returns at the next step, or after a second with the progress of the instances.
                next = path.query("wait", 1).query("after", progress.step());
                silentSince = System.nanoTime();
                show(response);
                if (client.hasStoredWrite()) client.cancelIfRequested(response.body());
                if (!progress.ended()) continue;
                reportWarnings(context, response.body());
                if (context.json() && !lines) context.terminal().print(CliJson.pretty(response.json()));
                if (!context.json() && !lines && progress.phase().equals("COMMITTED"))
                    new KeyStatusReport(client)
                            .describeRollout(response.body().info())
                            .forEach(context.terminal()::say);
                return exitCode(progress.phase());
            } catch (AttuneException e) {
                if (e.code() == ErrorCode.UNAUTHENTICATED && (!lines || !last.isEmpty())) throw describeOpenOutcome(e);
                // The cluster is briefly unavailable during a leader election, but the rollout continues.
                boolean retryable = e.code().retry() == ErrorCode.Retry.SAFE;
                if (!retryable) throw e;
                if (System.nanoTime() - silentSince > OUTAGE_TIMEOUT_NANOS) {
                    context.terminal().say("The rollout continues on the server. To follow it: attune rollout watch");
                    throw e;
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    private AttuneException describeOpenOutcome(AttuneException cause) {
        String arguments = path.toString().replaceFirst(".*/([^/]+)/rollouts/", "$1 ");
        return new AttuneException(
                ErrorCode.OUTCOME_UNKNOWN,
                cause.getMessage()
                        + "\nThe outcome is open: the rollout continues on the server. Run: attune rollout watch "
                        + arguments,
                cause);
    }

    /** Returns the exit code for the final phase of a rollout. The numbers are those of {@code ExitCode}. */
    static int exitCode(String phase) {
        return switch (phase) {
            case "COMMITTED" -> 0;
            case "ABORTED" -> 8;
            case "ROLLED_BACK" -> 9;
            default -> 1;
        };
    }

    private void show(ApiResponse<RolloutResponse> response) {
        RolloutResponse rollout = response.body();
        String now = line(rollout);
        if (now.equals(last)) return;
        last = now;
        Terminal terminal = context.terminal();
        if (context.json()) {
            if (lines) terminal.print(CliJson.line(response.json()));
        } else if (terminal.interactive()) {
            draw(terminal, rollout);
        } else {
            terminal.print(now);
        }
    }

    /** Returns the state of a rollout in one line. */
    static String line(RolloutResponse rollout) {
        RolloutInfo.Progress progress = rollout.info().progress();
        StringBuilder text = new StringBuilder("rollout ").append(rollout.info().number());
        text.append(' ').append(ApiWords.phase(rollout.info()));
        boolean completing =
                progress.phase().equals("DO_COMMIT") || progress.phase().equals("COMMITTED");
        // A protected write has tests, and no stages.

        if (progress.stage() > 0 && !completing && !ProtectedWrites.isProtected(rollout))
            text.append(" at stage ").append(progress.stage());
        if (progress.paused()) text.append(", paused");
        var counts = new StringJoiner(", ", " (", ")").setEmptyValue("");
        countForPeople(rollout).forEach((state, count) -> counts.add(count + " " + ApiWords.state(state)));
        text.append(counts);
        String reason = progress.reason();
        if (!reason.isEmpty()) text.append(": ").append(reason);
        notInEffect(rollout).ifPresent(each -> text.append("; ").append(each));
        describeRestarts(rollout).forEach(each -> text.append("; ").append(each));
        return text.toString();
    }

    private static List<String> describeRestarts(RolloutResponse rollout) {
        RolloutResponse.Restarts restarts = rollout.restarts();
        if (restarts == null) return List.of();
        List<String> notes = new ArrayList<>();
        if (!restarts.restarting().isEmpty()) notes.add("restarting " + String.join(", ", restarts.restarting()));
        else if (rollout.info().progress().ended())
            notes.add(
                    "restarted " + restarts.started() + " of " + rollout.info().targets() + " instances");

        return notes;
    }

    /** Returns a note if instances applied the release but still use an old value. */
    private static Optional<String> notInEffect(RolloutResponse rollout) {
        RolloutResponse.NotInEffect inactive = rollout.notInEffect();
        if (inactive == null) return Optional.empty();
        return Optional.of("not in effect on " + inactive.instances() + " of "
                + rollout.info().targets() + " instances ("
                + inactive.example() + ")");
    }

    /** Reports what the guards have not checked. */
    static void reportWarnings(CommandContext context, RolloutResponse rollout) {
        for (var stage : orEmpty(rollout.judged()))
            orEmpty(stage.codedWarnings()).forEach(context.warnings()::add);
    }

    /** Returns the results of the metric checks, with a line for each stage and each guard. */
    static List<String> describeChecks(RolloutResponse rollout) {
        List<String> lines = new ArrayList<>();
        List<StageAssessment> all = orEmpty(rollout.judged());
        for (int i = 0; i < all.size(); i++) {
            StageAssessment stage = all.get(i);
            // A pause starts a new assessment of the same stage.
            if (i + 1 < all.size()
                    && all.get(i + 1).stage() == stage.stage()
                    && stage.judgement().equals("UNDECIDED")) continue;
            // The reason of an open verdict says what kind it is.
            String verdict = stage.judgement().equals("UNDECIDED") ? "" : ApiWords.state(stage.judgement()) + ": ";
            lines.add("  stage " + stage.stage() + " " + verdict + stage.reason());
            for (var application : stage.applications())
                for (var check : application.guards()) lines.add(describeCheck(check));
        }
        return lines;
    }

    private static String describeCheck(StageAssessment.Check check) {
        StringBuilder line = new StringBuilder(
                String.format(Locale.ROOT, "    %-12s %-12s", check.guard(), ApiWords.state(check.verdict())));
        if (check.change() != null) line.append(' ').append(percent(check.change()));
        if (check.lower() != null && check.upper() != null)
            line.append(" (")
                    .append(percent(check.lower()))
                    .append(" … ")
                    .append(percent(check.upper()))
                    .append(')');
        line.append(check.change() == null ? " margin " : ", margin ")
                .append(percent(requireNonNullElse(check.margin(), 0.0)));
        return line.append(": ").append(check.reason()).toString();
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%+.1f %%", 100 * share);
    }

    private void draw(Terminal terminal, RolloutResponse rollout) {
        RolloutInfo.Progress progress = rollout.info().progress();
        List<String> shown = new ArrayList<>();
        shown.add("rollout " + rollout.info().number() + " of "
                + rollout.info().environment() + "  "
                + showStrategy(rollout.info().plan().strategy()) + "  "
                + ApiWords.phase(rollout.info())
                + (progress.paused() ? " (paused)" : ""));
        int targets = Math.max(1, rollout.info().targets());
        for (Map.Entry<String, Integer> each : countForPeople(rollout).entrySet()) {
            int count = each.getValue();
            int full = (int) Math.round((double) BAR * count / targets);
            shown.add(String.format(
                    Locale.ROOT,
                    "  %-23s %s%s %d/%d",
                    ApiWords.state(each.getKey()),
                    "█".repeat(full),
                    "░".repeat(BAR - full),
                    count,
                    targets));
        }
        String reason = progress.reason();
        if (!reason.isEmpty()) shown.add("  " + reason);
        notInEffect(rollout).ifPresent(each -> shown.add("  " + each));
        describeRestarts(rollout).forEach(each -> shown.add("  " + each));
        shown.addAll(describeChecks(rollout));
        StringBuilder out = new StringBuilder();
        if (drawn > 0) out.append("\u001B[").append(drawn).append('A');
        for (String each : shown)
            out.append("\r\u001B[K").append(SafeText.line(each)).append('\n');
        // Clear the remaining lines of the previous, longer output.
        for (int i = shown.size(); i < drawn; i++) out.append("\r\u001B[K\n");
        drawn = Math.max(drawn, shown.size());
        terminal.err().print(out);
        terminal.err().flush();
    }

    /** The API counts the instances that have left among the lost ones. */
    private static Map<String, Integer> countForPeople(RolloutResponse rollout) {
        Map<String, Integer> counts = new LinkedHashMap<>(states(rollout));
        int left = requireNonNullElse(rollout.left(), 0);
        counts.merge("LOST", -left, Integer::sum);
        counts.put("LEFT", left);
        int delivered = requireNonNullElse(rollout.unconfirmed(), 0);
        counts.merge("APPLIED", -delivered, Integer::sum);
        counts.put("DELIVERED", delivered);
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private static Map<String, Integer> states(RolloutResponse rollout) {
        return requireNonNullElse(rollout.states(), Map.of());
    }

    /** Returns the name of a strategy for people. The API calls a staged rollout progressive. */
    static String showStrategy(String name) {
        return name.equals("progressive") ? "staged" : name;
    }
}
