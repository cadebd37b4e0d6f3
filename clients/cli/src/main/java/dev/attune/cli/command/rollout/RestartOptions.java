package dev.attune.cli.command.rollout;

import dev.attune.api.instances.InstanceSearchResponse;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.model.config.InstanceSpec;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that set the scope and pace of restarts. */
final class RestartOptions {
    @Option(
            names = "--restart-batch",
            paramLabel = "N",
            description = "How many instances restart at once (default: 1).")
    @Nullable Integer batch;

    @Option(
            names = "--restart-timeout",
            paramLabel = "SECONDS",
            description = "How long an instance has to stop, start and stay up (default: 300).")
    @Nullable Double timeoutSeconds;

    @Option(
            names = "--restart-all",
            description = "Restart every instance that has opted in, whatever the key status says.")
    boolean all;

    boolean isGiven() {
        return batch != null || timeoutSeconds != null;
    }

    StartRolloutRequest.Restart toRequest(boolean enabled) {
        return new StartRolloutRequest.Restart(enabled, batch, timeoutSeconds, all ? true : null);
    }

    /** Warns of each application of a rollout that a restart would make unavailable. */
    static void warnOfOnlyInstances(CommandContext context, RolloutInfo rollout) {
        for (String application : rollout.plan().files().stream()
                .map(RolloutInfo.Move::application)
                .distinct()
                .toList()) {
            ApiPath path = ApiPath.environment(rollout.environment())
                    .resolve("instances")
                    .query("app", application)
                    .query("limit", 2);
            var found = context.client()
                    .get(path, InstanceSearchResponse.class)
                    .body()
                    .instances();
            if (found.size() == 1 && "true".equals(found.get(0).info().labels().get(InstanceSpec.RESTARTABLE_LABEL)))
                context.terminal()
                        .say("warning: " + found.get(0).info().id() + " is the only instance of " + application
                                + ", which is unavailable while it restarts. To stop: attune rollout abort "
                                + rollout.environment() + " " + rollout.number());
        }
    }
}
