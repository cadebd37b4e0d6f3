package dev.attune.cli.command.files;

import dev.attune.api.files.RetentionResponse;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code prune} command. */
@Command(description = "Delete old releases now, by the retention in 'attune environment settings'.")
public final class PruneCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
    String environment = "";

    @Override
    public Integer call() {
        var response = context.client()
                .call(
                        ApiRequest.of("POST", ApiPath.environment(environment).resolve("retention")),
                        RetentionResponse.class);
        if (response.body().removed() == 0) context.markNothingFound();
        context.answer(response, done -> "removed " + done.removed() + " releases");
        return 0;
    }
}
