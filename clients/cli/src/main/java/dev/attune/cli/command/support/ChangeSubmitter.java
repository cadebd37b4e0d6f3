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
        ApiResponse<ChangeInfo> submitted =
                client.call(ApiRequest.of("POST", changes.resolve(id, "submit")), ChangeInfo.class);
        print(context, environment, submitted);
        if (submitted.body().state().equals("REVIEW")) announceTime(context, request);
    }

    /** Prints the requested release time of a change that is not approved yet. */
    public static void announceTime(CommandContext context, ChangeRequest request) {
        if (request.releaseAt() != null && !context.json())
            context.terminal()
                    .say("Once it is approved, it is scheduled for " + TimeFormatter.show(request.releaseAt()) + ".");
    }

    /** Prints the command that takes a submitted request further. */
    public static void print(CommandContext context, String environment, ApiResponse<ChangeInfo> submitted) {
        String id = submitted.body().id();
        context.answer(submitted, change -> {
            if (change.due() != null) return "change " + id + " is scheduled for " + TimeFormatter.show(change.due());
            return "change " + id
                    + (change.state().equals("REVIEW")
                            ? " needs approval: attune change approve "
                            : " needs no approval: attune change release ")
                    + environment + " " + id + (change.note() == null ? "" : "\n" + change.note());
        });
    }
}
