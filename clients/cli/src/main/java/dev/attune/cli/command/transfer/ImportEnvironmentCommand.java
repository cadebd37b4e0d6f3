package dev.attune.cli.command.transfer;

import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.ApplyPlanner;
import dev.attune.cli.apply.PlanResult;
import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.command.rollout.ApplyRollouts;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CreatesNames;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.command.support.TransferOptions;
import dev.attune.cli.migration.ImportedEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The hidden {@code import-env} command, which released scripts use in place of {@code apply}. */
@Command(
        description = {
            "Import an environment from an Attune, Apollo or Nacos export, or a Spring Cloud Config repository.",
            "An earlier form of: attune apply ENV SOURCE --split"
        })
public final class ImportEnvironmentCommand extends BaseCommand implements CreatesNames {
    @Parameters(index = "0", paramLabel = "ENV", description = "The environment to import into.")
    String environment = "";

    @Parameters(index = "1", paramLabel = "SOURCE", description = "The zip file or folder.")
    Path source = Path.of("");

    @Mixin
    ImportSource form = new ImportSource();

    @Option(names = "--dry-run", description = "Show what would happen and change nothing.")
    boolean dryRun;

    @Option(
            names = "--replace-settings",
            description =
                    "Replace the approvals, freezes, retention and tuning budgets of ENV with those of the export. By"
                            + " default, these settings are imported only if ENV has no settings yet."
                            + " This option also removes a file's schema if the export gives it none.")
    boolean replaceSettings;

    @Mixin
    MessageOption message = new MessageOption();

    @Mixin
    TransferOptions transfer = new TransferOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path path = context.workingDirectory().resolve(source);
        ImportedEnvironment imported = form.form.read(form.options(environment), path);
        if (!replaceSettings) imported = imported.withoutSchemaRemovals();
        SourceClient client = form.connect(context, environment, ImportSource.locate(path));
        ApplyPlan plan = new ApplyPlanner(client, imported, context.terminal())
                .copySecrets(transfer.copiesSecrets())
                .undoEmergency(transfer.undoEmergency())
                .plan(ApplyPlanner.PruneRule.NEVER, !dryRun);
        plan.remarks().warnings().forEach(context.warnings()::record);
        ImportedRules rules = new ImportedRules(client, imported);
        if (dryRun) ImportReport.print(context, client, plan, null, rules.describe(replaceSettings));
        plan.requireValid(environment, "nothing was imported");
        if (dryRun) return 0;
        ApplyRollouts rollouts = new ApplyRollouts();
        PlanResult result = rollouts.createExecutor(context, client, plan)
                .execute(plan, message.orElse("Import from " + source.getFileName()), true);
        if (result.isComplete()) rules.store(replaceSettings);
        ImportReport.print(
                context, client, plan, result, rules.describe(replaceSettings).filter(note -> result.isComplete()));
        return rollouts.exitCode();
    }
}
