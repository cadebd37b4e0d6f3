package dev.attune.cli.command.transfer;

import com.sun.net.httpserver.HttpServer;
import dev.attune.api.apply.SourceStatusRequest;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.ApplyPlanner;
import dev.attune.cli.apply.CommitOrder;
import dev.attune.cli.apply.PlanResult;
import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.command.rollout.ApplyRollouts;
import dev.attune.cli.command.support.ApiWords;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.Durations;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.WarningLog;
import dev.attune.cli.repository.GitCheckout;
import dev.attune.cli.repository.GitHistory;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Applies a source repeatedly. A message that stays the same from one round to the next is printed once. */
final class SyncLoop implements AutoCloseable {
    private final CommandContext context;
    private final SourceClient source;
    private final ApplyRollouts rollouts;
    private final String message;
    private final boolean selfHeal;
    private final Semaphore wakeUps = new Semaphore(0);
    private Set<String> previous = Set.of();
    private Set<String> current = new HashSet<>();
    private boolean first = true;
    private String roundResult = SourceStatusRequest.OK;
    private @Nullable String invalidFile;
    private boolean reportedOk;

    /** Null unless requests wake the loop. */
    private @Nullable HttpServer listener;

    /** One round. */
    @FunctionalInterface
    interface Round {
        void run() throws IOException, InterruptedException;
    }

    /** @param message replaces the release messages of the source; empty to keep them */
    SyncLoop(CommandContext context, SourceClient source, ApplyRollouts rollouts, String message, boolean selfHeal) {
        this.context = context;
        this.source = source;
        this.rollouts = rollouts;
        this.message = message;
        this.selfHeal = selfHeal;
    }

    /** Runs rounds until the thread is interrupted. */
    int run(String every, Round round) throws IOException, InterruptedException {
        long seconds = Durations.seconds("--every", every);
        while (true) {
            try {
                roundResult = SourceStatusRequest.OK;
                invalidFile = null;
                round.run();
                reportStatus(roundResult, seconds);
            } catch (IOException | AttuneException | IllegalArgumentException e) {
                report(ApiWords.describeError(String.valueOf(e.getMessage())) + "\nTrying again every " + every + ".");
                classify(e).ifPresent(result -> reportStatus(result, seconds));
            }
            context.warnings().clear();
            previous = current;
            current = new HashSet<>();
            first = false;
            wakeUps.tryAcquire(seconds, TimeUnit.SECONDS);
            wakeUps.drainPermits();
        }
    }

    /** Returns nothing if the cluster itself was unavailable, as during an election. */
    private static Optional<String> classify(Exception failure) {
        if (failure instanceof AttuneException known)
            return known.code().retry() == ErrorCode.Retry.SAFE || known.code() == ErrorCode.OUTCOME_UNKNOWN
                    ? Optional.empty()
                    : Optional.of(SourceStatusRequest.REFUSED);
        return Optional.of(
                failure instanceof IOException ? SourceStatusRequest.UNREADABLE : SourceStatusRequest.INVALID);
    }

    /** A failure is reported in every round, because it expires on the server. */
    private void reportStatus(String result, long everySeconds) {
        boolean ok = result.equals(SourceStatusRequest.OK);
        if (ok && reportedOk) return;
        reportedOk = source.tryReportStatus(new SourceStatusRequest(result, everySeconds, invalidFile)) && ok;
    }

    /** Starts the next round early whenever the address receives a request. */
    void listen(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        if (colon < 1 || !address.substring(colon + 1).matches("[0-9]{1,5}"))
            throw new IllegalArgumentException("--listen: " + address + " (expected: HOST:PORT)");
        listener = HttpServer.create(
                new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))), 0);
        listener.createContext("/", exchange -> {
            wakeUps.release();
            exchange.sendResponseHeaders(202, -1);
            exchange.close();
        });
        listener.start();
    }

    @Override
    public void close() {
        if (listener != null) listener.stop(0);
    }

    void report(String line) {
        if (current.add(line) && !previous.contains(line)) context.terminal().say(line);
    }

    ApplyPlan plan(ImportedEnvironment imported, ApplyPlanner.PruneRule prune, GitCheckout checkout)
            throws IOException, InterruptedException {
        ApplyPlanner planner = new ApplyPlanner(source, imported, context.terminal())
                .selfHeal(selfHeal)
                .commit(new CommitOrder(checkout, context.environment(), false));
        ApplyPlan plan = rollouts.planInTurn(context, source, () -> planner.plan(prune, true));
        imported.skipped().forEach(each -> report("left out " + each.path() + ": " + each.reason()));
        if (!plan.problems().isEmpty()) invalidFile = plan.problems().get(0).path();
        plan.notes().forEach(this::report);
        plan.remarks().warnings().forEach(context.warnings()::record);
        return plan;
    }

    /** Releases the valid files of a plan. */
    PlanResult execute(ApplyPlan plan, String sourceMessage, Optional<GitHistory> history)
            throws IOException, InterruptedException {
        PlanResult result = CommitMessage.of(message.isEmpty() ? sourceMessage : message, history, source, plan)
                .submit(
                        rollouts.createExecutor(context, source, plan),
                        plan,
                        false,
                        warning -> report(WarningLog.describe(warning)));
        List<String> lines = PlanText.describe(result, source.environment());
        if (!context.json()) {
            for (int i = 0; i < plan.changes().size(); i++)
                if (PlanResult.isReleased(result.changes().get(i)))
                    plan.changes()
                            .get(i)
                            .files()
                            .forEach(each -> context.terminal().print(PlanText.describe(each)));
        } else if (first || !previous.containsAll(lines)) {
            context.terminal().print(CliJson.pretty(CliJson.tree(SyncReport.of(source, plan, result))));
        }
        lines.forEach(this::report);
        if (result.hasFailed()) roundResult = SourceStatusRequest.REFUSED;
        else if (!plan.problems().isEmpty() || !plan.imported().refused().isEmpty())
            roundResult = SourceStatusRequest.INVALID;
        if (plan.releasing() > 0) report(plan.releasing() + " files are in a rollout.");
        if (result.isComplete()) new ImportedRules(source, plan.imported()).store(false);
        return result;
    }
}
