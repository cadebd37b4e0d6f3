package dev.attune.cli.command.files;

import dev.attune.api.files.RetentionResponse;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.CommandContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code prune} command. */
@Command(
        mixinStandardHelpOptions = true,
        description =
                "Delete old releases now, using the retention settings of ENV. To see or change those settings, run 'attune settings env'.")
public final class PruneCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
    String environment = "";

    public PruneCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        var response = context.client()
                .call(
                        ApiRequest.of("POST", "/api/v1/envs/" + ApiRequest.encode(environment) + "/retention"),
                        RetentionResponse.class);
        context.answer(response, done -> "removed " + done.removed() + " releases");
        return 0;
    }
}
