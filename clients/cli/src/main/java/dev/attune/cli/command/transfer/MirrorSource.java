package dev.attune.cli.command.transfer;

import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.ApplyPlanner.PruneRule;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SourceSystem;
import dev.attune.cli.mirror.ApolloPortal;
import dev.attune.cli.mirror.MirrorVerifier;
import dev.attune.cli.mirror.NacosServer;
import dev.attune.cli.mirror.SourceServer;
import dev.attune.cli.repository.GitCheckout;
import dev.attune.model.text.UrlCredentials;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** A running Nacos server or Apollo portal. In a loop, an invalid file does not stop the others. */
final class MirrorSource implements ApplySource {
    private final CommandContext context;
    private final String environment;
    private final String address;
    private final SourceOptions options;
    private final SourceServer server;

    MirrorSource(
            CommandContext context, String environment, String address, MirrorOptions mirror, SourceOptions options)
            throws IOException {
        this.context = context;
        this.environment = environment;
        this.address = address;
        this.options = options;
        this.server = connect(mirror);
        // The other server's clients get these contents already.
        context.accept(WarningCode.EMPTY_CONTENT);
        context.accept(WarningCode.HIDES_KEYS);
    }

    private SourceServer connect(MirrorOptions mirror) throws IOException {
        String secret = mirror.readCredential(context);
        if (options.form == SourceSystem.NACOS) return new NacosServer(address, part(), secret);
        return new ApolloPortal(address, part(), secret, mirror.owners, mirror.configService);
    }

    @Override
    public String locate() {
        return address.replaceFirst("^.*?://(.*@)?", "").replaceFirst("(/nacos)?/*$", "") + " " + part();
    }

    @Override
    public Content read() throws IOException, InterruptedException {
        ImportedEnvironment files = readFiles();
        if (!files.refused().isEmpty())
            throw new IllegalArgumentException("nothing was applied. Change the names of these files with --rename"
                    + " OLD=NEW, or leave them out with --exclude PATTERN:"
                    + PlanText.listSkipped("", files.refused()).stripTrailing());
        return new Content(files, describe());
    }

    @Override
    public PruneRule pruneRule() {
        return file -> server.isGone(file.origin())
                ? Optional.empty()
                : Optional.of("the other server still has " + file.origin());
    }

    @Override
    public void sync(SyncLoop loop, PruneRule prune) throws IOException, InterruptedException {
        ImportedEnvironment imported = readFiles();
        ApplyPlan plan = loop.plan(imported, prune, GitCheckout.NONE);
        imported.refused().forEach(each -> loop.report("not mirrored: " + each.path() + ": " + each.reason()));
        plan.problems().forEach(each -> loop.report("not mirrored: " + each.path() + ": " + each.problem()));
        loop.execute(plan, describe(), Optional.empty());
    }

    /** Prints the differences between the responses of the two servers, and returns the exit code. */
    int verify() throws IOException, InterruptedException {
        ImportedEnvironment imported = readFiles();
        ApiClient client = context.client();
        MirrorVerifier.Report report = new MirrorVerifier(
                        client,
                        environment,
                        ExportDownload.read(client, environment, ""),
                        options.renames,
                        options.form == SourceSystem.APOLLO)
                .verify(server.readAsClients(), imported);
        if (report.compared() == 0)
            throw new IllegalArgumentException(
                    "nothing was compared, because the source has no configuration in " + part()
                            + " (expected: --source-env with the ID of a Nacos namespace, or an Apollo environment that the token may read)");
        PlanText.printVerification(context, report);
        return report.differences().isEmpty() ? 0 : ApplyCommand.DRIFT;
    }

    private ImportedEnvironment readFiles() throws IOException, InterruptedException {
        return options.form.read(options.options(environment).withoutPart(), server.read());
    }

    private String describe() {
        return "From " + UrlCredentials.hideInAddress(address);
    }

    /** Returns the Apollo environment or the Nacos namespace. */
    private String part() {
        if (options.form == SourceSystem.APOLLO)
            return Objects.requireNonNullElse(options.part, "PRO").toUpperCase(Locale.ROOT);
        return Objects.requireNonNullElse(options.part, "public");
    }
}
