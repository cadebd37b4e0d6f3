package dev.attune.cli.command.files;

import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.changes.RollbackPlan;
import dev.attune.api.files.PublishResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.api.KeyStatusReport;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.ChangeSubmitter;
import dev.attune.cli.command.support.EmergencyOption;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.command.support.PastTime;
import dev.attune.cli.command.support.StrategyOption;
import dev.attune.cli.command.support.SubmitOption;
import dev.attune.cli.output.ApiResponse;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code rollback} command. */
@Command(
        description = {
            "Roll back a file to an earlier release, or all files to a time.",
            "With --to, pass ENV or ENV/APP. The command shows the diff, and then puts the files back in one write."
        })
public final class RollbackCommand extends BaseCommand {
    @Parameters(
            index = "0",
            paramLabel = "ENV[/APP[/FILE]]",
            description =
                    "The file, for example prod/orders/application.yaml. With --to, an environment or application.")
    String address = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "RELEASE",
            description = "The number of the release to go back to.")
    @Nullable String release;

    @Option(
            names = {"--overlay", "--cluster"},
            paramLabel = "NAME",
            description = "The overlay of the file (default: default).")
    @Nullable String overlay;

    @Option(
            names = "--to",
            paramLabel = "TIME",
            description = "Undo what was released from this time on, for example " + PastTime.EXAMPLES + ".")
    @Nullable String to;

    @Option(
            names = "--shared",
            description = "With ENV/APP and --to, include the files that it shares with other applications.")
    boolean shared;

    @Option(names = "--secrets", description = "With --to, also restore the secrets that were rotated since.")
    boolean secrets;

    @Option(names = "--delete-new", description = "With --to, also delete the files that were created since.")
    boolean deleteNew;

    @Option(names = "--dry-run", description = "With --to, only show the diff.")
    boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation in a terminal.")
    boolean yes;

    @Mixin
    MessageOption message = new MessageOption();

    @Mixin
    StrategyOption strategy = new StrategyOption();

    @Mixin
    SubmitOption request = new SubmitOption();

    @Option(names = "--force", description = "Roll back in a strict environment even if an imported file was deleted.")
    boolean force;

    @Mixin
    EmergencyOption emergency = new EmergencyOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (to != null) return rollBackToTime(to);
        if (release == null || !release.matches("[r+-]?\\d{1,18}"))
            throw new IllegalArgumentException("RELEASE: " + Objects.toString(release, "missing")
                    + " (expected: a file and a release number, or ENV[/APP] --to TIME)");
        if (shared || secrets || deleteNew || dryRun)
            throw new IllegalArgumentException("--shared, --secrets, --delete-new and --dry-run need --to");
        return rollBackFile(FileAddress.parse(address, overlay), Long.parseLong(release.replace("r", "")));
    }

    private int rollBackToTime(String text) throws IOException, InterruptedException {
        String[] names = address.split("/", -1);
        if (names.length > 2 || List.of(names).contains("") || release != null || overlay != null || force)
            throw new IllegalArgumentException(
                    "--to takes ENV or ENV/APP, without --overlay or --force. For one file, run: attune rollback FILE RELEASE");
        if (request.isGiven() && (emergency.isGiven() || strategy.word() != null))
            throw new IllegalArgumentException("--to with --submit takes neither --emergency nor --strategy");
        PastTime time = PastTime.parse("--to", text);
        context.terminal().say("Rollback of " + address + " to " + time.describe());
        ApiPath path = ApiPath.environment(names[0])
                .resolve("rollback")
                .query("to", time.instant().toString())
                .queryUnlessEmpty("app", names.length == 2 ? names[1] : "")
                .flag("shared", shared)
                .flag("secrets", secrets)
                .flag("deleteNew", deleteNew);
        ApiClient client = context.client();
        ApiResponse<RollbackPlan> response = client.get(path, RollbackPlan.class);
        RollbackPlan plan = response.body();
        if (!context.json() || dryRun || plan.files().isEmpty()) context.answer(response, RollbackPlanText::format);
        else context.terminal().say(RollbackPlanText.format(plan));
        if (plan.files().isEmpty()) {
            context.terminal()
                    .say(
                            plan.kept().isEmpty() && plan.unreadable().isEmpty()
                                    ? "The files are as they were at that time."
                                    : "Nothing was rolled back.");
            return 0;
        }
        if (plan.restriction() != null && !request.isGiven() && !emergency.isGiven()) {
            context.terminal().say("attune: " + plan.restriction() + "\nIn an emergency, add: --emergency -m REASON");
            return dryRun ? 0 : 1;
        }
        return dryRun ? 0 : confirmAndSend(client, names[0], path, plan);
    }

    private int confirmAndSend(ApiClient client, String environment, ApiPath scope, RollbackPlan plan)
            throws IOException, InterruptedException {
        String files = plan.files().size() + (plan.files().size() == 1 ? " file" : " files");
        ApiPath path = scope.query("digest", plan.digest()).queryUnlessEmpty("message", message.text());
        if (request.isGiven()) {
            ChangeSubmitter.print(
                    context, environment, client.call(ApiRequest.of("POST", path.resolve("submit")), ChangeInfo.class));
            return 0;
        }
        if (context.terminal().interactive()
                && !yes
                && !context.json()
                && !context.terminal().confirm("Roll back " + files + "?")) {
            context.terminal().say("Nothing was changed.");
            return 1;
        }
        ApiResponse<ChangeInfo> done = client.call(
                ApiRequest.of("POST", emergency.addTo(path).query("strategy", strategy.word())), ChangeInfo.class);
        context.answer(done, change -> "rolled back " + files + " as change " + change.id());
        new KeyStatusReport(client)
                .describeChange(environment, done.body().id(), plan.files().size())
                .forEach(context.terminal()::say);
        return 0;
    }

    private int rollBackFile(Coordinate file, long target) throws InterruptedException {
        ApiClient client = context.client();
        if (request.isGiven()) {
            byte[] content = new FileApi(client).content(file, target).bytes();
            return request.submit(context, file, message, strategy, edits -> {
                ChangeRequest.Edit edit = edits.put(file, content);
                return context.enables(CompatibilityLevel.Behavior.ROLLBACKS_STAY) ? edit.asRollback() : edit;
            });
        }
        ApiResponse<PublishResponse> release =
                new FileApi(client, strategy, emergency::addTo).rollback(file, target, message.text(), force);
        context.answer(
                release.json(),
                () -> "rolled back " + FileAddress.show(file) + " to release " + target + " as release "
                        + release.body().info().release() + " at revision "
                        + release.body().info().revision());
        return ReleaseWarnings.of(context, client, file, release.body());
    }
}
