package dev.attune.cli.command.transfer;

import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.ApplyPlanner.PruneRule;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SourceFiles;
import dev.attune.cli.repository.GitBranch;
import dev.attune.cli.repository.GitBranch.Commit;
import dev.attune.cli.repository.GitCheckout;
import dev.attune.cli.repository.GitRemote;
import java.io.IOException;

/** The newest commit of a Git branch. */
final class GitSource implements ApplySource {

    private final String environment;
    private final String address;
    private final GitOptions git;
    private final SourceOptions options;
    private final GitBranch branch;

    GitSource(CommandContext context, String environment, String address, GitOptions git, SourceOptions options)
            throws IOException {
        this.environment = environment;
        this.address = address;
        this.git = git;
        this.options = options;
        this.branch = git.open(context, environment, address);
    }

    @Override
    public String locate() {
        return GitRemote.identify(address) + " " + git.branch + " "
                + git.prefix().replace('/', ' ');
    }

    @Override
    public Content read() throws IOException {
        Commit commit = fetch();
        return new Content(readFiles(commit), GitCheckout.of(branch.history(commit, git.prefix())));
    }

    @Override
    public void sync(SyncLoop loop, PruneRule prune) throws IOException, InterruptedException {
        Commit commit = fetch();
        String name = name(commit);
        GitCheckout checkout = GitCheckout.of(branch.history(commit, git.prefix()));
        ApplyPlan plan = loop.plan(readFiles(commit), prune, checkout);
        if (plan.mayRun()) {
            if (plan.hasDrift()) loop.report(name + ": " + commit.subject());
            loop.execute(plan, commit.subject(), checkout.history());
        }
        plan.requireValid(environment, plan.isPartial() ? ApplyPlan.PARTIAL : name + " was not applied");
    }

    private Commit fetch() throws IOException {
        return branch.fetch()
                .orElseThrow(() ->
                        new IOException("the repository has no branch " + git.branch + " (expected: --branch NAME)"));
    }

    private ImportedEnvironment readFiles(Commit commit) throws IOException {
        SourceFiles files = SourceFiles.named(git.path.isEmpty() ? name(commit) : git.path + " of " + name(commit));
        branch.tree(commit).copy(git.prefix(), files);
        return options.form.read(options.options(environment), files);
    }

    private static String name(Commit commit) {
        return "commit " + commit.id().substring(0, 10);
    }

    @Override
    public void close() {
        branch.close();
    }
}
