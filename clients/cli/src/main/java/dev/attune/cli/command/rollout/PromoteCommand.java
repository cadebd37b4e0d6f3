package dev.attune.cli.command.rollout;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.SourceRollout;
import dev.attune.api.apply.VoteResponse;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.promotion.ComparedKey;
import dev.attune.api.promotion.PromoteRequest;
import dev.attune.api.promotion.PromoteResponse;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.api.DryRunVotes;
import dev.attune.cli.api.KeyStatusReport;
import dev.attune.cli.apply.RolloutNotes;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.ComparisonText;
import dev.attune.cli.command.support.CreatesNames;
import dev.attune.cli.command.support.EnvironmentPair;
import dev.attune.cli.command.support.ExposedReleaseOffer;
import dev.attune.cli.command.support.IntendedOption;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.command.support.TransferOptions;
import dev.attune.cli.command.support.WarningOption;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.ForecastText;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** The command {@code attune promote}. */
@Command(
        description = {
            "Copy the changes of one environment to another.",
            "Keys that have always differed or were changed in the target, environment-specific keys and the target's secrets are skipped, and a new secret must have a value in the target. Lists and flags are copied whole. If the target environment requires approvals, a change request is submitted, which a later run releases."
        })
public final class PromoteCommand extends BaseCommand implements CreatesNames {
    @Parameters(
            index = "0",
            paramLabel = "ENV[/APP[/FILE]]",
            description = "The source: an environment, an application or a file.")
    String source = "";

    @Parameters(index = "1", paramLabel = "ENV", description = "The target environment.")
    String target = "";

    @Option(names = "--overlay", paramLabel = "NAME", description = "Only the files of this overlay.")
    @Nullable String cluster;

    @Option(
            names = "--key",
            paramLabel = "PATTERN",
            description =
                    "Copy only this key and those below it, even if it has always differed; * matches anything. Repeatable.")
    List<String> keys = new ArrayList<>();

    @Option(names = "--prune", description = "Also remove the keys that only the target has.")
    boolean prune;

    @Option(names = "--dry-run", description = "Only show and validate the plan.")
    boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Skip the confirmation.")
    boolean yes;

    @Mixin
    TransferOptions transfer = new TransferOptions();

    @Mixin
    WarningOption warnings = new WarningOption();

    @Mixin
    IntendedOption intended = new IntendedOption();

    @Mixin
    MessageOption message = new MessageOption();

    @Mixin
    RolloutOptions rollout = new RolloutOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        warnings.requireDryRun(dryRun);
        EnvironmentPair pair = EnvironmentPair.parse(source, target, cluster);
        ApiClient client = context.client();
        StartRolloutRequest strategy = rollout.checkGiven(context) ? rollout.body(context, "", List.of()) : null;
        boolean ask = context.terminal().interactive() && !yes && !dryRun && !context.json();
        ApiResponse<PromoteResponse> response = dryRun || strategy == null
                ? send(client, pair, dryRun || ask, null, strategy)
                : new RolloutQueue(context, client, pair.to())
                        .startInTurn(
                                strategy,
                                () -> listEdits(
                                        pair.to(),
                                        send(client, pair, true, null, strategy).body()),
                                body -> send(client, pair, ask, null, body));
        if (!context.json()) context.answer(response, plan -> ComparisonText.format(pair.to(), plan));
        if (dryRun || ask) announceRollouts(response.body(), false);
        if (dryRun && response.body().outcome().equals("planned")) return finishDryRun(client, pair.to(), response);
        if (ask && response.body().outcome().equals("planned")) {
            if (!context.terminal().confirm("Promote to " + pair.to() + "?")) {
                context.terminal().say("Nothing was changed.");
                return 1;
            }
            response = send(client, pair, false, response.body().digest(), strategy);
        }
        if (!dryRun) announceRollouts(response.body(), true);
        for (String id : ApiValues.orEmpty(response.body().withdrawn()))
            context.terminal().say("Withdrew change " + id + ", which is obsolete.");
        Long number = response.body().rollout();
        if (number != null
                && rollout.waits(client.get(RolloutCommands.path(pair.to()).resolve(number), RolloutInfo.class)
                        .body()))
            return Math.max(
                    new RolloutView(context, RolloutCommands.path(pair.to()).resolve(number), false).follow(client),
                    awaitEarlier(client, pair.to(), response.body()));
        context.answer(response, result -> describeOutcome(client, pair.to(), result));
        boolean released = response.body().outcome().equals("released");
        new KeyStatusReport(client)
                .describeChange(
                        pair.to(),
                        released ? response.body().change() : null,
                        response.body().files().size())
                .forEach(context.terminal()::say);
        if (released)
            for (PromoteResponse.File each : response.body().files())
                if (each.keys().stream().anyMatch(ComparedKey::secret))
                    ExposedReleaseOffer.print(
                            context, new Coordinate(pair.to(), each.application(), each.cluster(), each.file()));
        return dryRun ? 0 : awaitEarlier(client, pair.to(), response.body());
    }

    private static RolloutQueue.Edits listEdits(String environment, PromoteResponse plan) {
        return new RolloutQueue.Edits(
                plan.files().stream()
                        .filter(each -> each.changed() && !each.keys().isEmpty())
                        .collect(Collectors.toMap(
                                each -> new Coordinate(environment, each.application(), each.cluster(), each.file()),
                                each -> each.keys().stream()
                                        .map(ComparedKey::key)
                                        .collect(Collectors.toSet()))),
                ApiValues.orEmpty(plan.earlierRollouts()).stream()
                        .map(SourceRollout::number)
                        .toList());
    }

    private void announceRollouts(PromoteResponse response, boolean done) {
        for (SourceRollout each : ApiValues.orEmpty(response.earlierRollouts()))
            context.terminal().say(RolloutNotes.describe(each, done));
    }

    private int awaitEarlier(ApiClient client, String environment, PromoteResponse response)
            throws InterruptedException {
        int exitCode = 0;
        for (SourceRollout each : ApiValues.orEmpty(response.earlierRollouts()))
            if (rollout.wait && !each.obsolete() && !Objects.equals(response.rollout(), each.number()))
                exitCode = Math.max(exitCode, ApplyRollouts.follow(context, client, environment, each.number()));
        return exitCode;
    }

    private int finishDryRun(ApiClient client, String environment, ApiResponse<PromoteResponse> plan) {
        List<ChangeRequest.Edit> edits = plan.body().files().stream()
                .filter(PromoteResponse.File::changed)
                .map(each -> new ChangeRequest.Edit(
                        each.application(),
                        each.cluster(),
                        each.file(),
                        each.targetRelease(),
                        each.text(),
                        each.base64()))
                .toList();
        boolean stops =
                ApiValues.orEmpty(plan.body().earlierRollouts()).stream().anyMatch(SourceRollout::obsolete);
        VoteResponse vote = stops
                ? new VoteResponse(VoteResponse.UNCHECKED, "not checked: a rollout must stop first")
                : DryRunVotes.request(
                        client,
                        ApiRequest.json(
                                "POST",
                                ApiPath.environment(environment).resolve("vote"),
                                new ChangeRequest(null, edits)));
        for (PromoteResponse.File file : plan.body().files())
            for (CodedWarning each : ApiValues.orEmpty(file.codedWarnings()))
                context.warnings().record(each.about(file.application() + "/" + file.cluster() + "/" + file.file()));
        String forecast = ForecastText.describe(vote, context.warnings());
        ObjectNode report = plan.json().asObject().deepCopy();
        report.set("vote", CliJson.tree(vote));
        report.set("codedWarnings", CliJson.tree(context.warnings().list()));
        context.answer(report, () -> describeOutcome(client, environment, plan.body()));
        context.terminal().say(forecast);
        warnings.check(context, vote);
        return 0;
    }

    private ApiResponse<PromoteResponse> send(
            ApiClient client,
            EnvironmentPair pair,
            boolean planOnly,
            @Nullable String digest,
            @Nullable StartRolloutRequest strategy) {
        var body = new PromoteRequest(
                pair.from(),
                pair.application(),
                pair.cluster(),
                pair.file(),
                ApiValues.emptyToNull(keys),
                prune,
                message.text(),
                planOnly ? "dry-run" : "release",
                digest,
                strategy,
                transfer.copiesSecrets() ? true : null,
                ApiValues.emptyToNull(transfer.undoEmergency()),
                null,
                null,
                intended.isGiven() ? true : null);
        return client.call(
                ApiRequest.json("POST", ApiPath.environment(pair.to()).resolve("promote"), body),
                PromoteResponse.class);
    }

    private static String describeOutcome(ApiClient client, String environment, PromoteResponse result) {
        return switch (result.outcome()) {
            case "unchanged" -> "nothing to promote";
            case "planned" -> "dry run: nothing was changed";
            case "pending-approval" ->
                "change " + result.change() + " needs approval: attune change approve " + environment + " "
                        + result.change();
            case "approved" ->
                "change " + result.change() + " is approved: attune change release " + environment + " "
                        + result.change();
            case "rollout-started" ->
                "rollout " + result.rollout() + (result.change() == null ? " continues" : " started")
                        + "; to follow it: attune rollout watch "
                        + client.nameRollout(environment, Objects.requireNonNull(result.rollout()));
            default -> result.outcome() + " as change " + result.change() + " of " + environment;
        };
    }
}
