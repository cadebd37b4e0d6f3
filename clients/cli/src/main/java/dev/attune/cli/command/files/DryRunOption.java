package dev.attune.cli.command.files;

import dev.attune.api.apply.VoteResponse;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.ChangeEdits;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.ForecastText;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The {@code --dry-run} option of the commands that write one file. Filled by picocli. */
final class DryRunOption {
    // The vote cannot take these options into account.
    private static final List<String> WRITE_OPTIONS = List.of("--emergency", "--format", "--if-release");

    @Option(names = "--dry-run", description = "Only show what the running instances would do with it.")
    private boolean dryRun;

    @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    boolean isGiven() {
        return dryRun;
    }

    /** Prints the forecast for some edits, and returns the exit code. */
    int run(CommandContext context, String environment, Function<ChangeEdits, List<ChangeRequest.Edit>> create) {
        CommandLine.ParseResult given =
                Objects.requireNonNull(command).commandLine().getParseResult();
        for (String option : WRITE_OPTIONS)
            if (given.hasMatchedOption(option))
                throw new IllegalArgumentException("--dry-run and " + option + " cannot be used together");
        ApiClient client = context.client();
        List<ChangeRequest.Edit> edits = create.apply(new ChangeEdits(client, given.hasMatchedOption("--plaintext")));
        ApiResponse<VoteResponse> vote = client.call(
                ApiRequest.json(
                        "POST", ApiPath.environment(environment).resolve("vote"), new ChangeRequest(null, edits)),
                VoteResponse.class);
        context.answer(vote, body -> ForecastText.describe(body, context.warnings()));
        boolean rejected = vote.body().outcome().equals(VoteResponse.REJECTED);
        context.terminal().say(rejected ? "attune: the release would be refused" : "Dry run: nothing was changed.");
        return rejected ? 1 : 0;
    }
}
