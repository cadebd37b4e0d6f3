package dev.attune.cli.command.tuning;

import dev.attune.api.tuning.PolicyDescription;
import dev.attune.cli.command.support.BaseCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code attune tune describe}. */
@Command(description = "Print a tuning policy, including the settings from its preset.")
final class TuneDescribeCommand extends BaseCommand {
    @Mixin
    TuneCommands.PolicyArgument which = new TuneCommands.PolicyArgument();

    @Override
    public Integer call() {
        context.answer(
                context.client().get(which.path().resolve("description"), PolicyDescription.class),
                PolicyDescription::yaml);
        return 0;
    }
}
