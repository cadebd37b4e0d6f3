package dev.attune.cli.command.rollout;

import dev.attune.api.changes.ChangeInfo;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.ChangeSubmitter;
import dev.attune.cli.command.support.IntendedOption;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.output.ApiResponse;
import dev.attune.model.AttuneException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code attune repeat}. */
@Command(
        description = {
            "Repeat a write that Attune has stopped or undone.",
            "Later writes of other keys stay. If the environment requires approvals, a change request is submitted."
        })
public final class RepeatCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
    String environment = "";

    @Option(names = "--write", paramLabel = "N", description = "The write, from attune history.")
    @Nullable Long write;

    @Option(names = "--rollout", paramLabel = "N", description = "Instead of --write: the number of its rollout.")
    @Nullable Long rollout;

    @Mixin
    IntendedOption intended = new IntendedOption();

    @Mixin
    MessageOption message = new MessageOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if ((write == null) == (rollout == null))
            throw new IllegalArgumentException("give exactly one of --write and --rollout");
        ApiPath path = intended.addTo(ApiPath.environment(environment).resolve("repeat"))
                .query("write", write)
                .query("rollout", rollout)
                .queryUnlessEmpty("message", message.text());
        ApiResponse<ChangeInfo> submitted = context.client().call(ApiRequest.of("POST", path), ChangeInfo.class);
        if (submitted.body().state().equals("REVIEW")) {
            ChangeSubmitter.print(context, environment, submitted);
            return 0;
        }
        String id = submitted.body().id();
        try {
            return ChangeCommands.release(context, environment, id);
        } catch (AttuneException e) {
            throw new AttuneException(e.code(), "The repetition is stored as change " + id + ". " + e.getMessage(), e);
        }
    }
}
