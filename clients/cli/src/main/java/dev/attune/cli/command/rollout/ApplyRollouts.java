package dev.attune.cli.command.rollout;

import dev.attune.api.apply.SourceChange;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.api.LevelLookup;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.PlanExecutor;
import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.output.Terminal;
import dev.attune.config.settings.CompatibilityLevel;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** The rollout options of {@code apply}. Without options, rollouts follow the rollout policy. */
public final class ApplyRollouts {
    @Mixin
    RolloutOptions options = new RolloutOptions();

    private int exitCode;

    /** Returns the exit code of the last rollout that was awaited; 0 if there was none. */
    public int exitCode() {
        return exitCode;
    }

    /** Returns whether the options release without asking the instances. */
    public boolean isImmediate() {
        return options.strategy == RolloutOptions.Strategy.immediate;
    }

    /** Returns an executor for a plan. It waits for each rollout if the user asks for that, or if the plan has several changes. */
    public PlanExecutor createExecutor(CommandContext context, SourceClient source, ApplyPlan plan) throws IOException {
        StartRolloutRequest body = options.body(context, "", List.of());
        return new PlanExecutor(source, context.terminal(), new PlanExecutor.RolloutStarter() {
            @Override
            public boolean isRequested() {
                return options.given() || options.quorum != null;
            }

            @Override
            public @Nullable StartRolloutRequest findRequested() {
                // Below that level, a node may not know the field, and the strategy can be chosen after the approval.
                return body.replacesDefault()
                                && new LevelLookup(source::client)
                                        .enables(CompatibilityLevel.Behavior.APPROVAL_BINDS_DEFAULT)
                        ? body
                        : null;
            }

            @Override
            public SourceChange start(SourceChange change) throws InterruptedException {
                ApiPath path = ApiPath.environment(source.environment()).resolve("changes", change.id());
                long number = source.client()
                        .call(ApiRequest.json("POST", path.resolve("rollout"), body), RolloutInfo.class)
                        .body()
                        .number();
                if (options.waits() || plan.changes().size() > 1)
                    exitCode = new RolloutView(
                                    onStandardError(context),
                                    RolloutCommands.path(source.environment()).resolve(number),
                                    false)
                            .follow(source.client());
                return source.readChange(change.id());
            }
        });
    }

    /** Standard output is reserved for the result of the whole command. */
    private static CommandContext onStandardError(CommandContext context) {
        Terminal own = context.terminal();
        return context.withTerminal(new Terminal(own.in(), own.err(), own.err(), own.interactive()));
    }
}
