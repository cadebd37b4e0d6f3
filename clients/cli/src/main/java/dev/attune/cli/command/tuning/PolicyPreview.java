package dev.attune.cli.command.tuning;

import dev.attune.api.tuning.BacktestResponse;
import dev.attune.api.tuning.PolicyList;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.List;

/** Shows what the policies of a file that was just released would have done recently. */
public final class PolicyPreview {
    private static final long SECONDS_MAX = 3_600;
    private static final long TICKS_MAX = 360;
    private static final int CHANGES_SHOWN = 3;

    private PolicyPreview() {}

    /** Prints a line for each goal and threshold policy on standard error. Prints nothing for other files. */
    public static void print(CommandContext context, Coordinate file, byte[] text) {
        if (!file.file().endsWith(".policy") || context.json()) return;
        try {
            ApiClient client = context.client();
            PolicyList listing = client.get(
                            ApiPath.environment(file.environment()).resolve("tune"), PolicyList.class)
                    .body();
            for (var problem : listing.problems())
                if (problem.startsWith(file + ": "))
                    context.terminal().say("attune: " + problem.substring((file + ": ").length()));
            long seconds = findSpanSeconds(listing, file);
            if (seconds == 0) return;
            ApiPath path = TuneCommands.application(file.environment(), file.application())
                    .resolve("backtest")
                    .query("seconds", seconds)
                    .query("cluster", file.cluster());
            for (var report : client.call(ApiRequest.raw("POST", path, text), BacktestResponse.class)
                    .body()
                    .policies()) {
                for (var warning : report.warnings())
                    context.terminal().say("attune: warning: policy " + report.policy() + ": " + warning);
                context.terminal().say(summarize(report, seconds));
            }
        } catch (AttuneException e) {
            context.terminal()
                    .say("attune: the policy is saved, but it was not tried on past metrics: " + e.getMessage());
        }
    }

    /** Returns 0 if the file has no tuning policy. */
    private static long findSpanSeconds(PolicyList listing, Coordinate file) {
        long seconds = 0;
        for (var policy : listing.policies()) {
            if (!policy.application().equals(file.application())
                    || !policy.definition().cluster().equals(file.cluster())
                    || !policy.definition().policyFile().equals(file.file())) continue;
            seconds = Math.min(
                    seconds == 0 ? SECONDS_MAX : seconds, policy.timing().tickSeconds() * TICKS_MAX);
        }
        return seconds;
    }

    private static String summarize(BacktestResponse.Report report, long seconds) {
        String span = seconds == SECONDS_MAX ? "the last hour" : "the last " + seconds / 60 + " minutes";
        String name = report.policy();
        int ticks = report.ticks();
        int blind = report.refusedOrNothing().getOrDefault("NO_DATA", 0);
        if (blind == ticks) return name + ": its metrics have no data in " + span + "; attune tune status shows why";
        int changes = report.changes();
        List<String> shown = new ArrayList<>();
        for (var change : report.first())
            if (shown.size() < CHANGES_SHOWN)
                shown.add(change.from() + " → " + change.to() + " at " + TimeFormatter.show(change.time()));
        return name + ": in " + span + " it would have made "
                + (changes == 0
                        ? "no change"
                        : changes + (changes == 1 ? " change: " : " changes: ") + String.join(", ", shown))
                + (changes > CHANGES_SHOWN ? ", …" : "")
                + (blind == 0 ? "" : " (" + (ticks - blind) + " of " + ticks + " ticks had data)");
    }
}
