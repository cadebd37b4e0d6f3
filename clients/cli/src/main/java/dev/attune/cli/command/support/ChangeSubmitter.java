package dev.attune.cli.command.support;

import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.output.ApiResponse;

/** Creates a change request and asks for its approval. */
public final class ChangeSubmitter {
    private ChangeSubmitter() {}

    /** Submits the request, and prints the command that takes it further. */
    public static void submit(CommandContext context, String environment, ChangeRequest request) {
        ApiClient client = context.client();
        ApiPath changes = ApiPath.environment(environment).resolve("changes");
        String id = client.call(ApiRequest.json("POST", changes, request), ChangeInfo.class)
                .body()
                .id();
        print(
                context,
                environment,
                client.call(ApiRequest.of("POST", changes.resolve(id, "submit")), ChangeInfo.class));
    }

    /** Prints the command that takes a submitted request further. */
    public static void print(CommandContext context, String environment, ApiResponse<ChangeInfo> submitted) {
        String id = submitted.body().id();
        context.answer(
                submitted,
                change -> "change " + id
                        + (change.state().equals("REVIEW")
                                ? " needs approval: attune change approve "
                                : " needs no approval: attune change release ")
                        + environment + " " + id);
    }
}
