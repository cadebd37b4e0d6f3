package dev.attune.cli.command.rollout;

import dev.attune.api.apply.SourceChange;
import dev.attune.api.apply.SourceRollout;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.PlanExecutor;
import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.output.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** The rollout options of {@code apply}. Without options, rollouts follow the rollout policy. */
public final class ApplyRollouts {
    @Mixin
    RolloutOptions options = new RolloutOptions();

    private int exitCode;

    /** Returns the options of a release without stages and votes, which wait for its end. */
    public static ApplyRollouts immediate() {
        ApplyRollouts rollouts = new ApplyRollouts();
        rollouts.options.strategy = RolloutOptions.Strategy.immediate;
        rollouts.options.wait = true;
        return rollouts;
    }

    /** Returns the exit code of the last rollout that was awaited; 0 if there was none. */
    public int exitCode() {
        return exitCode;
    }

    /** Returns whether the options release without asking the instances. */
    public boolean isImmediate() {
        return options.strategy == RolloutOptions.Strategy.immediate;
    }

    /** Makes the plan of a release. */
    @FunctionalInterface
    public interface Planning {
        ApplyPlan plan() throws IOException, InterruptedException;
    }

    /** Returns a plan. If it needs a rollout that cannot start beside a running one, and the options say to wait, plans again after that has ended. */
    public ApplyPlan planInTurn(CommandContext context, SourceClient source, Planning planning)
            throws IOException, InterruptedException {
        while (true) {
            ApplyPlan plan = planning.plan();
            Optional<SourceRollout> running = plan.changes().stream()
                    .filter(this::waitsForItsTurn)
                    .flatMap(step -> step.findRunning().stream())
                    .findFirst();
            if (running.isEmpty() || !plan.problems().isEmpty()) return plan;
            new RolloutQueue(context, source.client(), source.environment())
                    .await(running.get().number());
        }
    }

    private boolean waitsForItsTurn(ApplyPlan.Step step) {
        // A queued rollout keeps its content, which lacks the values of the running one.
        if (options.ifBusy != null && options.ifBusy != RolloutOptions.IfBusy.refuse) return true;
        if (options.strategy == null || options.strategy == RolloutOptions.Strategy.policy)
            return options.wait && !step.rolloutPolicy().isEmpty();
        return options.wait && options.strategy == RolloutOptions.Strategy.staged;
    }

    /** Waits for the rollouts of earlier runs if the user asks for that, and returns whether none is left. */
    public boolean awaitContinuing(CommandContext context, SourceClient source, ApplyPlan plan)
            throws InterruptedException {
        List<Long> continuing = plan.listContinuing();
        if (continuing.isEmpty()) return plan.releasing() == 0;
        if (!options.wait || exitCode != 0) return false;
        for (long number : continuing)
            exitCode = Math.max(exitCode, follow(context, source.client(), source.environment(), number));
        return true;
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
                return body.replacesDefault() ? body : null;
            }

            @Override
            public SourceChange start(SourceChange change) throws InterruptedException {
                ApiPath path = ApiPath.environment(source.environment()).resolve("changes", change.id());
                RolloutInfo started = source.client()
                        .call(ApiRequest.json("POST", path.resolve("rollout"), body), RolloutInfo.class)
                        .body();
                if (options.waits(started) || plan.changes().size() > 1)
                    exitCode = follow(context, source.client(), source.environment(), started.number());
                return source.readChange(change.id());
            }
        });
    }

    /** Waits for a rollout, and returns its exit code. Standard output is reserved for the result of the whole command. */
    static int follow(CommandContext context, ApiClient client, String environment, long number)
            throws InterruptedException {
        Terminal own = context.terminal();
        CommandContext onStandardError =
                context.withTerminal(new Terminal(own.in(), own.err(), own.err(), own.interactive()));
        return new RolloutView(
                        onStandardError, RolloutCommands.path(environment).resolve(number), false)
                .follow(client);
    }
}
