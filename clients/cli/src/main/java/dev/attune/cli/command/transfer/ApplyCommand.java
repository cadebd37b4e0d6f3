package dev.attune.cli.command.transfer;

import dev.attune.api.apply.FileProblem;
import dev.attune.api.apply.SourceChange;
import dev.attune.api.apply.SourceRollout;
import dev.attune.api.apply.VoteResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.ApplyPlanner;
import dev.attune.cli.apply.ApplyPlanner.PruneRule;
import dev.attune.cli.apply.CommitOrder;
import dev.attune.cli.apply.PlanExecutor;
import dev.attune.cli.apply.PlanResult;
import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.command.rollout.ApplyRollouts;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CreatesNames;
import dev.attune.cli.command.support.IntendedOption;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.command.support.TransferOptions;
import dev.attune.cli.command.support.WarningOption;
import dev.attune.cli.migration.SkippedFile;
import dev.attune.cli.migration.SourceSystem;
import dev.attune.cli.mirror.MirrorVerifier;
import dev.attune.cli.mirror.SpringConfigServer;
import dev.attune.cli.mirror.SpringVerifier;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.ForecastText;
import dev.attune.cli.repository.GitHistory;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code apply} command. */
@Command(
        description = {
            "Release what has changed in a folder, Git branch or other server.",
            "Shows the plan, validates every file, and then releases the differences. For ENV, the layout is"
                    + " APP/OVERLAY/FILE, as in orders/default/app.yaml. For ENV/APP, a folder holds the files of that"
                    + " application."
        })
public final class ApplyCommand extends BaseCommand implements CreatesNames {
    /** The exit code when an environment differs from its source. */
    public static final int DRIFT = 10;

    private static final VoteResponse NOT_ASKED =
            new VoteResponse(VoteResponse.UNCHECKED, "not checked: the instances were not asked");

    /** A URL, or the address of a repository as in {@code git@example.com:team/config.git}. */
    private static final Pattern REMOTE = Pattern.compile("[a-z+]+://.*|[^/]+@[^/]+:.*");

    @Parameters(
            index = "0",
            paramLabel = "ENV[/APP]",
            description = "The target. Optional if a folder's attune.json names the environment.")
    String target = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "SOURCE",
            description = "A folder, zip file or Git URL; with --from, a Nacos or Apollo portal URL.")
    @Nullable String location;

    @Option(names = "--dry-run", description = "Only show and validate the plan.")
    boolean dryRun;

    @Option(names = "--check", description = "Like --dry-run, but exit with 10 if anything differs.")
    boolean check;

    @Option(names = "--prune", description = "Delete files removed from the source. Other sources' files stay.")
    boolean prune;

    @Option(
            names = "--self-heal",
            description = "Also overwrite manual edits of keys unchanged in the source. Changed secrets stay.")
    boolean selfHeal;

    @Option(
            names = "--delete-secret",
            paramLabel = "KEY",
            description = "Delete this secret from the files whose source lacks it. Repeatable.")
    List<String> deleteSecrets = new ArrayList<>();

    @Option(names = "--split", description = "Release a plan that is too large in several parts, not atomically.")
    boolean split;

    @Option(
            names = "--allow-older",
            description = "Apply a commit whose history lacks the last applied one, undoing the missing commits.")
    boolean allowOlder;

    @Option(names = "--no-diff", description = "List the files without their diffs.")
    boolean noDiff;

    @Option(
            names = "--markdown",
            paramLabel = "FILE",
            description = "With --dry-run, also write the plan and the forecast to this file, for a pull request.")
    @Nullable Path markdown;

    @Option(
            names = "--replace-settings",
            description = "Also take the approvals, freezes, retention and tuning budgets from an export.")
    boolean replaceSettings;

    @Mixin
    TransferOptions transfer = new TransferOptions();

    @Mixin
    IntendedOption intended = new IntendedOption();

    @Mixin
    WarningOption warnings = new WarningOption();

    @Mixin
    PollOptions poll = new PollOptions();

    @Mixin
    GitOptions git = new GitOptions();

    @Mixin
    MirrorOptions mirror = new MirrorOptions();

    @Mixin
    MessageOption message = new MessageOption();

    @Mixin
    ImportSource options = new ImportSource();

    @Mixin
    ApplyRollouts rollouts = new ApplyRollouts();

    /** @param outcome {@code invalid}, {@code unchanged}, {@code planned}, {@code pending}, {@code failed} or {@code released} */
    record Report(
            String environment,
            String source,
            String outcome,
            List<FileReport> files,
            int unchanged,
            List<FileProblem> problems,
            List<SourceChange> changes,
            List<String> withdrawn,
            List<SkippedFile> leftOut,
            List<String> notes,
            @Nullable VoteResponse vote,
            List<SourceRollout> earlierRollouts,
            List<CodedWarning> codedWarnings) {}

    record FileReport(String path, String action, String diff) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        warnings.requireDryRun(dryRun);
        poll.requireConsistent();
        if (poll.watch && (dryRun || check || mirror.verify || replaceSettings || !deleteSecrets.isEmpty()))
            throw new IllegalArgumentException(
                    "--watch cannot be combined with --dry-run, --check, --verify, --replace-settings or --delete-secret");
        if (poll.watch && (transfer.copiesSecrets() || !transfer.undoEmergency().isEmpty()))
            throw new IllegalArgumentException(
                    "--copy-secrets and --undo-emergency are for a single run, without --watch");
        if (poll.watch && allowOlder)
            throw new IllegalArgumentException("--allow-older is for a single run, without --watch");
        if (poll.watch && intended.isGiven())
            throw new IllegalArgumentException("--intended is for a single run, without --watch");
        if (markdown != null && !dryRun) throw new IllegalArgumentException("--markdown needs --dry-run");
        String[] names = (location == null ? readEnvironment() : target.replaceFirst("/$", "")).split("/", 2);
        String environment = Names.require("environment", names[0]);
        try (ApplySource origin = open(environment, names.length == 2 ? names[1] : null)) {
            if (mirror.verify && origin instanceof MirrorSource server) return server.verify();
            if (mirror.verify) return verifySpring(environment, origin);
            PruneRule pruneRule = prune ? origin.pruneRule() : PruneRule.NEVER;
            return poll.watch ? watch(environment, origin, pruneRule) : applyOnce(environment, origin, pruneRule);
        }
    }

    private ApplySource open(String environment, @Nullable String application) throws IOException {
        String address = Objects.requireNonNullElse(location, target);
        Path path = context.workingDirectory().resolve(address);
        boolean remote = REMOTE.matcher(address).matches() && !Files.exists(path);
        boolean server = remote && (options.form == SourceSystem.NACOS || options.form == SourceSystem.APOLLO);
        if (mirror.isGiven() && !server && !(mirror.verify && options.form == SourceSystem.SPRING))
            throw new IllegalArgumentException("--credential-file, --verify, --public-owner and --config-service need"
                    + " the URL of a server, and --from nacos or --from apollo; or else --from spring --verify");
        if (git.isGiven() && (server || !remote))
            throw new IllegalArgumentException("--branch, --path and --clone need the URL of a Git repository"
                    + " (expected: https://, ssh://, file:// or USER@HOST:PATH)");
        if (!remote) return new FolderSource(context, path, environment, application, options);
        if (application != null)
            throw new IllegalArgumentException(
                    "a URL needs a whole environment as the target (expected: " + environment + ")");
        return server
                ? new MirrorSource(context, environment, address, mirror, options)
                : new GitSource(context, environment, address, git, options);
    }

    private int verifySpring(String environment, ApplySource origin) throws IOException, InterruptedException {
        ApiClient client = context.client();
        var verifier = new SpringVerifier(
                client,
                options.options(environment),
                mirror.configService == null
                        ? null
                        : new SpringConfigServer(mirror.configService, mirror.readCredential(context)));
        MirrorVerifier.Report report =
                verifier.verify(origin.read().files(), ExportDownload.read(client, environment, ""));
        PlanText.printVerification(context, report);
        if (!verifier.listUnchecked().isEmpty())
            context.terminal()
                    .say("Secrets are compared only with --config-service. Not checked: "
                            + String.join(", ", verifier.listUnchecked()));
        return report.differences().isEmpty() ? 0 : DRIFT;
    }

    private int watch(String environment, ApplySource origin, PruneRule pruneRule)
            throws IOException, InterruptedException {
        SourceClient source = options.connect(context, environment, origin.locate());
        String every = Objects.requireNonNullElse(poll.every, origin instanceof GitSource ? "30s" : "10s");
        try (var loop = new SyncLoop(context, source, rollouts, message.text(), selfHeal)) {
            if (poll.listen != null) loop.listen(poll.listen);
            return loop.run(every, () -> origin.sync(loop, pruneRule));
        }
    }

    private int applyOnce(String environment, ApplySource origin, PruneRule pruneRule)
            throws IOException, InterruptedException {
        ApplySource.Content content = origin.read();
        SourceClient source = options.connect(context, environment, origin.locate());
        if (intended.isGiven()) source.declareIntent();

        boolean release = !dryRun && !check;
        ApplyPlanner planner = createPlanner(source, content);
        ApplyPlan plan = release
                ? rollouts.planInTurn(context, source, () -> planner.plan(pruneRule, true))
                : planner.plan(pruneRule, false);
        if (plan.changes().size() > 1 && plan.mayRun() && !split && !check)
            throw new IllegalArgumentException(
                    "nothing was applied. The " + plan.files().size()
                            + " files exceed one change, which holds 10,000 files and at most 6 MiB. With --split they are released as "
                            + plan.changes().size() + " changes, one after another.");
        PlanExecutor executor = rollouts.createExecutor(context, source, plan);
        ImportedRules rules = new ImportedRules(source, content.files());
        if (rules.differ() && !replaceSettings)
            context.terminal()
                    .say(
                            "The environment settings in attune.json are not applied. To apply them, add --replace-settings.");
        String reason = content.message().isEmpty() ? "Apply " + source.name() : content.message();
        if (!context.json()) context.terminal().print(PlanText.describe(plan, !noDiff));
        plan.remarks().warnings().forEach(context.warnings()::record);
        PlanResult result = release && plan.mayRun()
                ? CommitMessage.of(message.orElse(reason), content.checkout().history(), source, plan)
                        .submit(executor, plan, true, context.warnings()::add)
                : new PlanResult(List.of(), List.of());
        boolean asks = dryRun && plan.problems().isEmpty() && !plan.changes().isEmpty() && !rollouts.isImmediate();
        VoteResponse vote = asks ? source.vote(plan) : null;
        String forecast = vote == null ? "" : ForecastText.describe(vote, context.warnings());
        if (markdown != null)
            Files.writeString(
                    context.workingDirectory().resolve(markdown),
                    PlanMarkdown.describe(
                            environment,
                            content.checkout().history().map(GitHistory::head),
                            plan,
                            vote,
                            context.warnings().list(),
                            warnings.acceptedIn(vote),
                            !noDiff));
        if (!context.json()) PlanText.describe(result, environment).forEach(context.terminal()::print);
        boolean delivered = release && plan.problems().isEmpty() && rollouts.awaitContinuing(context, source, plan);
        if (context.json())
            context.terminal().print(CliJson.pretty(CliJson.tree(report(source, plan, result, vote, delivered))));
        plan.requireValid(environment, release && plan.isPartial() ? ApplyPlan.PARTIAL : "nothing was applied");
        if (vote != null) announce(vote, forecast);
        warnings.check(context, vote == null && !plan.changes().isEmpty() ? NOT_ASKED : vote);
        if (replaceSettings && result.isComplete()) {
            if (release) rules.store(true);
            rules.describe().ifPresent(context.terminal()::say);
        }
        if (check && (plan.hasDrift() || !plan.ownership().edited().isEmpty())) return DRIFT;
        return Math.max(rollouts.exitCode(), result.hasFailed() ? 1 : 0);
    }

    private ApplyPlanner createPlanner(SourceClient source, ApplySource.Content content) {
        return new ApplyPlanner(source, content.files(), context.terminal())
                .deleteSecrets(deleteSecrets)
                .selfHeal(selfHeal)
                .copySecrets(transfer.copiesSecrets())
                // A check reports an emergency release or an older commit as the difference that it is.
                .undoEmergency(check ? List.of("*") : transfer.undoEmergency())
                .commit(new CommitOrder(content.checkout(), context.environment(), allowOlder || check));
    }

    private void announce(VoteResponse vote, String summary) {
        if (vote.outcome().equals(VoteResponse.REJECTED))
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "The release would be refused: " + summary);
        context.terminal().say(summary);
    }

    private String readEnvironment() throws IOException {
        Path path = context.workingDirectory().resolve(target);
        String named = Files.exists(path)
                ? options.form.read(options.options("any"), path).from()
                : "";
        if (named.isEmpty())
            throw new IllegalArgumentException(target
                    + " is not a folder whose attune.json names an environment (expected: attune apply ENV SOURCE)");
        return named;
    }

    private Report report(
            SourceClient source, ApplyPlan plan, PlanResult result, @Nullable VoteResponse vote, boolean delivered) {
        List<FileReport> files = plan.files().stream()
                .map(each -> new FileReport(each.path(), each.action(), noDiff ? "" : PlanText.diff(each)))
                .toList();
        return new Report(
                source.environment(),
                source.name(),
                outcome(plan, result, delivered),
                files,
                plan.unchanged(),
                plan.problems(),
                result.changes(),
                result.withdrawn(),
                plan.imported().skipped(),
                plan.notes(),
                vote,
                plan.rollouts(),
                context.warnings().list());
    }

    private String outcome(ApplyPlan plan, PlanResult result, boolean delivered) {
        if (!plan.problems().isEmpty()) return "invalid";
        if (!plan.hasDrift() && plan.rollouts().isEmpty()) return "unchanged";
        if (dryRun || check) return "planned";
        if (rollouts.exitCode() != 0 || result.hasFailed()) return "failed";
        return result.isComplete() && delivered ? "released" : "pending";
    }
}
