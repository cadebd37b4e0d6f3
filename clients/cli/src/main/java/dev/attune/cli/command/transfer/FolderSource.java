package dev.attune.cli.command.transfer;

import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.ApplyPlanner.PruneRule;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.migration.ImportOptions;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SourceFiles;
import dev.attune.cli.migration.SourceSystem;
import dev.attune.cli.repository.GitCheckout;
import dev.attune.cli.repository.GitHistory;
import dev.attune.model.config.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A local folder or zip file.
 *
 * @param application the application whose files the folder holds; null if it holds a whole environment
 */
record FolderSource(
        CommandContext context,
        Path path,
        String environment,
        @Nullable String application,
        SourceOptions options) implements ApplySource {
    @Override
    public String locate() throws IOException {
        return ImportSource.locate(path) + (application == null ? "" : " " + application);
    }

    @Override
    public Content read() throws IOException {
        return new Content(readFiles(), readCheckout());
    }

    private GitCheckout readCheckout() throws IOException {
        GitCheckout checkout = GitCheckout.read(path);
        if (checkout.equals(GitCheckout.NONE) && isOutputOfJob())
            return GitCheckout.withoutCommit(WarningCode.GIT_UNREADABLE, path + " is outside the job's Git checkout.");
        return checkout;
    }

    private boolean isOutputOfJob() {
        return context.environment().containsKey("CI")
                && Files.isDirectory(path)
                && GitCheckout.findRoot(context.workingDirectory()).isPresent();
    }

    ImportedEnvironment readFiles() throws IOException {
        ImportOptions chosen = options.options(environment);
        if (application == null)
            return options.form == SourceSystem.ATTUNE
                    ? SourceSystem.readUnambiguous(chosen, SourceFiles.read(path))
                    : options.form.read(chosen, path);
        if (options.form != SourceSystem.ATTUNE)
            throw new IllegalArgumentException(
                    "--from needs a whole environment as the target (expected: " + environment + ")");
        SourceFiles files = SourceFiles.read(path);
        String name = Names.require("application", application);
        if (!SourceSystem.isExport(chosen, files)) return SourceSystem.readApplication(chosen, files, name);
        return SourceSystem.readUnambiguous(chosen, files).selectApplication(name);
    }

    @Override
    public void sync(SyncLoop loop, PruneRule prune) throws IOException, InterruptedException {
        GitCheckout checkout = readCheckout();
        Optional<GitHistory> history = checkout.history();
        ApplyPlan plan = loop.plan(readFiles(), prune, checkout);
        String title = history.map(each -> each.head().subject()).orElse("Apply " + path.getFileName());
        if (plan.mayRun()) loop.execute(plan, title, history);
        plan.requireValid(environment, plan.isPartial() ? ApplyPlan.PARTIAL : "nothing was applied");
    }
}
