package dev.attune.cli.command.rollout;

import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.MessageOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code restart} command, which performs the pending restarts of an application. */
@Command(
        description = {
            "Restart the instances that wait for a restart, one at a time.",
            "Only instances that have opted in are restarted. With --wait it exits with 0 if all came back, and with 8 if one did not."
        })
public final class RestartCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "ENV/APP", description = "The application, for example prod/orders.")
    String address = "";

    @Option(names = "--wait", description = "Wait until the restarts have ended.")
    boolean wait;

    @Mixin
    RestartOptions restarts = new RestartOptions();

    @Mixin
    MessageOption message = new MessageOption();

    @Override
    public Integer call() throws InterruptedException {
        String[] parts = address.split("/", -1);
        if (parts.length != 2) throw new IllegalArgumentException("application: " + address + " (expected: ENV/APP)");
        ApiPath path =
                ApiPath.application(parts[0], parts[1]).resolve("restart").queryUnlessEmpty("message", message.text());
        ApiClient client = context.client();
        var started = client.call(ApiRequest.json("POST", path, restarts.toRequest(true)), RolloutInfo.class);
        RolloutOptions follower = new RolloutOptions();
        follower.wait = wait;
        return follower.started(context, client, parts[0], started);
    }
}
