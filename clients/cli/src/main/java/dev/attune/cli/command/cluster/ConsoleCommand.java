package dev.attune.cli.command.cluster;

import dev.attune.api.access.SessionLink;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.api.Connection;
import dev.attune.cli.command.support.BaseCommand;
import picocli.CommandLine.Command;

/** Prints a login link for the console. It has a one-time code instead of the token, since URLs end up in histories. */
@Command(
        description = {
            "Print a link that opens the web console.",
            "The link logs you in with the permissions of your token. The link works once and expires after a minute."
        })
public final class ConsoleCommand extends BaseCommand {
    @Override
    public Integer call() {
        Connection connection = context.connection();
        var link = new ApiClient(connection)
                .call(ApiRequest.of("POST", ApiPath.of("session", "links")), SessionLink.class);
        // Browsers do not send the fragment, so the code appears in no server log.
        String url = connection.endpoints().get(0).toString().replaceFirst("/*$", "") + "/console/#code="
                + link.body().code();
        context.answer(link.without("code").put("url", url), () -> url);
        return 0;
    }
}
