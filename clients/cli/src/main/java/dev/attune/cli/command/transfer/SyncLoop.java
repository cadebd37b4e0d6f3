package dev.attune.cli.command.transfer;

import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.ApplyPlanner;
import dev.attune.cli.apply.PlanResult;
import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.command.rollout.ApplyRollouts;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.Durations;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.model.AttuneException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Applies a source once or repeatedly. A message that stays the same from one round to the next is printed once. */
final class SyncLoop {
    private final CommandContext context;
    private final SourceClient source;
    private final Semaphore wakeUps = new Semaphore(0);
    private Set<String> previous = Set.of();
    private Set<String> current = new HashSet<>();
    private boolean first = true;

    /** One round. It returns the exit code for a single run. */
    @FunctionalInterface
    interface Round {
        int run() throws IOException, InterruptedException;
    }

    SyncLoop(CommandContext context, SourceClient source) {
        this.context = context;
        this.source = source;
    }

    int run(boolean once, String every, Round round) throws IOException, InterruptedException {
        long seconds = Durations.seconds("--every", every);
        if (once) return round.run();
        while (true) {
            try {
                round.run();
            } catch (IOException | AttuneException | IllegalArgumentException e) {
                report(e.getMessage() + "\nTrying again every " + every + ".");
            }
            previous = current;
            current = new HashSet<>();
            first = false;
            wakeUps.tryAcquire(seconds, TimeUnit.SECONDS);
            wakeUps.drainPermits();
        }
    }

    /** Starts the next round early. Thread-safe. */
    void wakeUp() {
        wakeUps.release();
    }

    void report(String message) {
        if (current.add(message) && !previous.contains(message))
            context.terminal().say(message);
    }

    ApplyPlan plan(ImportedEnvironment imported, ApplyPlanner.PruneRule prune)
            throws IOException, InterruptedException {
        ApplyPlan plan = new ApplyPlanner(source, imported, context.terminal()).plan(prune, true);
        imported.skipped().forEach(each -> report("left out " + each.path() + ": " + each.reason()));
        plan.notes().forEach(this::report);
        return plan;
    }

    /** Releases the valid files of a plan. */
    PlanResult execute(ApplyPlan plan, String message) throws IOException, InterruptedException {
        PlanResult result =
                new ApplyRollouts().createExecutor(context, source, plan).execute(plan, message, false);
        List<String> lines = PlanText.describe(result, source.environment());
        if (!context.json()) {
            for (int i = 0; i < plan.changes().size(); i++)
                if (PlanResult.isReleased(result.changes().get(i)))
                    plan.changes().get(i).files().forEach(each -> context.terminal()
                            .print(PlanText.describe(each)));
        } else if (first || !previous.containsAll(lines)) {
            ImportReport.print(context, source, plan, result, Optional.empty());
        }
        lines.forEach(this::report);
        if (plan.releasing() > 0) report(plan.releasing() + " files are in a rollout.");
        if (result.isComplete()) new ImportedRules(source, plan.imported()).store(false);
        return result;
    }
}
