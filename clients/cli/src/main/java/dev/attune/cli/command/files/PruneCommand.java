package dev.attune.cli.command.files;

import dev.attune.api.files.RetentionResponse;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code prune} command. */
@Command(description = "Delete old releases now, by the retention in 'attune environment settings'.")
public final class PruneCommand extends BaseCommand {
    // Each request ends well within the timeout, however many releases there are.
    private static final long REQUEST_MILLIS = 500;

    @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
    String environment = "";

    @Override
    public Integer call() {
        ApiPath path = ApiPath.environment(environment).resolve("retention").query("maxMillis", REQUEST_MILLIS);
        int removed = 0;
        String from = null;
        try (Progress progress = context.terminal().progress("Releases removed", 0)) {
            do {
                RetentionResponse step = context.client()
                        .call(ApiRequest.of("POST", path.query("from", from)), RetentionResponse.class)
                        .body();
                removed += step.removed();
                from = step.next();
                progress.at(removed);
            } while (from != null);
        }
        RetentionResponse total = new RetentionResponse(removed, null);
        if (removed == 0) context.markNothingFound();
        context.answer(CliJson.tree(total), () -> "removed " + total.removed() + " releases");
        return 0;
    }
}
