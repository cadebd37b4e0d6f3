package dev.attune.cli.command.transfer;

import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.ApplyPlanner.PruneRule;
import dev.attune.cli.migration.ImportOptions;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SourceFiles;
import dev.attune.cli.migration.SourceSystem;
import dev.attune.cli.repository.GitBranch;
import dev.attune.cli.repository.GitCheckout;
import dev.attune.model.config.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A local folder or zip file.
 *
 * @param application the application whose files the folder holds; null if it holds a whole environment
 */
record FolderSource(Path path, String environment, @Nullable String application, SourceOptions options)
        implements ApplySource {
    @Override
    public String locate() throws IOException {
        return ImportSource.locate(path) + (application == null ? "" : " " + application);
    }

    @Override
    public Content read() throws IOException {
        return new Content(readFiles(), describeCommit().orElse(""));
    }

    private Optional<String> describeCommit() throws IOException {
        return GitCheckout.findCommit(path).map(GitBranch.Commit::describe);
    }

    private ImportedEnvironment readFiles() throws IOException {
        ImportOptions chosen = options.options(environment);
        if (application == null)
            return options.form == SourceSystem.ATTUNE
                    ? SourceSystem.readUnambiguous(chosen, SourceFiles.read(path))
                    : options.form.read(chosen, path);
        if (options.form != SourceSystem.ATTUNE)
            throw new IllegalArgumentException(
                    "--from needs a whole environment as the target (expected: " + environment + ")");
        return SourceSystem.readApplication(chosen, SourceFiles.read(path), Names.require("application", application));
    }

    @Override
    public int sync(SyncLoop loop, PruneRule prune) throws IOException, InterruptedException {
        ApplyPlan plan = loop.plan(readFiles(), prune);
        plan.requireValid(environment, "nothing was applied");
        return loop.execute(
                                plan,
                                (plan.hasDrift() ? describeCommit() : Optional.<String>empty())
                                        .orElse("Apply " + path.getFileName()))
                        .hasFailed()
                ? ApplyCommand.DRIFT
                : 0;
    }
}
