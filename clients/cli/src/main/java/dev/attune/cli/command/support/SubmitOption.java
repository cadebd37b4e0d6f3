package dev.attune.cli.command.support;

import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.model.config.Coordinate;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The {@code --submit} option of the commands that write one file. Filled by picocli. */
public final class SubmitOption {
    // A change request cannot carry what these options ask for.
    private static final List<String> DIRECT_OPTIONS =
            List.of("--emergency", "--format", "--if-release", "--force", "--restart");

    @Option(
            names = "--submit",
            description = "Submit a change request instead, as an environment with approvals requires.")
    private boolean submit;

    @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    public boolean isGiven() {
        return submit;
    }

    /** Submits the edit, and returns the exit code. */
    public int submit(
            CommandContext context,
            Coordinate file,
            MessageOption message,
            StrategyOption strategy,
            Function<ChangeEdits, ChangeRequest.Edit> edit) {
        return submitAll(context, file, message, strategy, edits -> List.of(edit.apply(edits)));
    }

    /** Submits several edits in the environment of a file, and returns the exit code. */
    public int submitAll(
            CommandContext context,
            Coordinate file,
            MessageOption message,
            StrategyOption strategy,
            Function<ChangeEdits, List<ChangeRequest.Edit>> create) {
        CommandLine.ParseResult given =
                Objects.requireNonNull(command).commandLine().getParseResult();
        for (String option : DIRECT_OPTIONS)
            if (given.hasMatchedOption(option))
                throw new IllegalArgumentException("--submit and " + option + " cannot be used together");
        StartRolloutRequest rollout = strategy.word() == null
                ? null
                : new StartRolloutRequest(null, null, strategy.word(), null, null, null, null, null, null, null);
        ChangeEdits edits = new ChangeEdits(context.client(), given.hasMatchedOption("--plaintext"));
        ChangeSubmitter.submit(
                context,
                file.environment(),
                new ChangeRequest(message.text(), create.apply(edits), rollout, null, null, null)
                        .withIntent(given.hasMatchedOption("--intended")));
        return 0;
    }
}
