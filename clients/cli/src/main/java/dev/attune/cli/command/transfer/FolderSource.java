package dev.attune.cli.command.transfer;

import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.api.LevelLookup;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.ApplyPlanner.PruneRule;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.migration.ImportOptions;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SourceFiles;
import dev.attune.cli.migration.SourceSystem;
import dev.attune.cli.repository.GitCheckout;
import dev.attune.cli.repository.GitHistory;
import dev.attune.config.settings.CompatibilityLevel;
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
        CommandContext context, Path path, String environment, @Nullable String application, SourceOptions options)
        implements ApplySource {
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
        if (checkout.history().filter(GitHistory::modified).isPresent()
                && !new LevelLookup(context::client).isKnownToEnable(CompatibilityLevel.Behavior.CHECKOUTS_KEEP_COMMIT))
            return GitCheckout.withoutCommit(
                    WarningCode.CHECKOUT_MODIFIED,
                    "The checkout is modified, so its commit is ignored below compatibility level 6.");
        return checkout;
    }

    private boolean isOutputOfJob() {
        return context.environment().containsKey("CI")
                && Files.isDirectory(path)
                && GitCheckout.findRoot(context.workingDirectory()).isPresent();
    }

    private ImportedEnvironment readFiles() throws IOException {
        ImportOptions chosen = options.options(environment, context);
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
        if (context.enables(CompatibilityLevel.Behavior.EXPORTS_RECOGNIZED))
            return SourceSystem.readUnambiguous(chosen, files).selectApplication(name);
        return SourceSystem.readApplication(chosen, files, name)
                .withWarning(WarningCode.EXPORT_AS_FOLDER.with(path.getFileName()
                        + " is an export, but below compatibility level 6 its paths become file names in " + name
                        + ". To restore it, apply it to " + environment + "."));
    }

    @Override
    public int sync(SyncLoop loop, PruneRule prune) throws IOException, InterruptedException {
        GitCheckout checkout = readCheckout();
        Optional<GitHistory> history = checkout.history();
        ApplyPlan plan = loop.plan(readFiles(), prune, checkout);
        plan.requireValid(environment, "nothing was applied");
        String title = history.map(each -> each.head().subject()).orElse("Apply " + path.getFileName());
        return loop.execute(plan, title, history).hasFailed() ? ApplyCommand.DRIFT : 0;
    }
}
