package dev.attune.cli.command.files;

import dev.attune.api.files.PublishResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.EmergencyOption;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.command.support.StrategyOption;
import dev.attune.cli.command.support.SubmitOption;
import dev.attune.cli.output.ApiResponse;
import dev.attune.model.config.Coordinate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code rollback} command. */
@Command(description = "Roll back a file to an earlier release.")
public final class RollbackCommand extends BaseCommand {
    @Mixin
    FileArgument argument = new FileArgument();

    @Parameters(index = "1", paramLabel = "RELEASE", description = "The number of the release to go back to.")
    long target;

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
    public Integer call() throws InterruptedException {
        Coordinate file = argument.file();
        ApiClient client = context.client();
        if (request.isGiven()) {
            byte[] content = new FileApi(client).content(file, target).bytes();
            return request.submit(context, file, message, strategy, edits -> edits.replace(file, content));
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
