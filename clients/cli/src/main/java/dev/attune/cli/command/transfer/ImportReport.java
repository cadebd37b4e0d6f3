package dev.attune.cli.command.transfer;

import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.SourceChange;
import dev.attune.api.changes.ChangeInfo;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.PlanResult;
import dev.attune.cli.apply.PlannedFile;
import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.PagedList;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SkippedFile;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The output of {@code import-env}, and the JSON of {@code follow} and {@code mirror}. */
final class ImportReport {
    private static final String DRY_RUN = "dry run";

    private ImportReport() {}

    record Output(List<? extends Record> changes, List<SkippedFile> leftOut, List<String> notes) {}

    record PlannedChange(String id, String state, List<PlannedEdit> edits) {}

    record PlannedEdit(String application, String cluster, String file, String state) {}

    /** @param result null for a dry run */
    static void print(
            CommandContext context,
            SourceClient source,
            ApplyPlan plan,
            @Nullable PlanResult result,
            Optional<String> remark) {
        List<String> notes = new ArrayList<>(plan.notes());
        if (plan.unchanged() > 0) notes.add(plan.unchanged() + " files are unchanged");
        if (plan.releasing() > 0) notes.add(plan.releasing() + " files are in a rollout");
        plan.files().stream()
                .filter(each -> each.drift().settingsChanged())
                .map(each ->
                        "Settings of " + ImportedEnvironment.settingsKey(each.file()) + ": " + PlanText.settings(each))
                .distinct()
                .forEach(notes::add);
        remark.ifPresent(notes::add);
        if (result != null) notes.addAll(PlanText.describe(result, source.environment()));
        if (context.json()) {
            context.terminal()
                    .print(CliJson.pretty(CliJson.tree(new Output(
                            result == null ? listPlanned(plan) : readChanges(source, result),
                            plan.imported().skipped(),
                            notes))));
            return;
        }
        Table table = Table.of("FILE", "CHANGE", "STATE");
        for (int i = 0; i < plan.changes().size(); i++)
            for (PlannedFile each : withContent(plan.changes().get(i))) {
                if (result == null) table.row(each.path(), "-", DRY_RUN + ": " + each.action());
                else
                    table.row(
                            each.path(),
                            result.changes().get(i).id(),
                            result.changes().get(i).state());
            }
        plan.problems().forEach(each -> table.row(each.path(), "-", "refused"));
        context.terminal()
                .print((context.show(table)
                                + PlanText.listSkipped(
                                        "Not imported:", plan.imported().skipped()) + "\n" + String.join("\n", notes))
                        .stripTrailing());
    }

    private static List<PlannedFile> withContent(ApplyPlan.Step change) {
        return change.files().stream()
                .filter(each -> each.drift().kind() != DriftState.SAME)
                .toList();
    }

    private static List<PlannedChange> listPlanned(ApplyPlan plan) {
        return plan.changes().stream()
                .map(ImportReport::withContent)
                .filter(files -> !files.isEmpty())
                .map(files -> new PlannedChange(
                        "-", DRY_RUN, files.stream().map(ImportReport::toEdit).toList()))
                .toList();
    }

    private static PlannedEdit toEdit(PlannedFile planned) {
        Coordinate file = planned.file();
        return new PlannedEdit(file.application(), file.cluster(), file.file(), planned.action());
    }

    private static List<ChangeInfo> readChanges(SourceClient source, PlanResult result) {
        List<String> ids = result.changes().stream().map(SourceChange::id).toList();
        if (ids.isEmpty()) return List.of();
        return PagedList.CHANGES
                .readAll(
                        source.client(),
                        ApiPath.environment(source.environment()).resolve("changes"))
                .body()
                .changes()
                .stream()
                .filter(each -> ids.contains(each.id()))
                .sorted(Comparator.comparingInt(each -> ids.indexOf(each.id())))
                .toList();
    }
}
