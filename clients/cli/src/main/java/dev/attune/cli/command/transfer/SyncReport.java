package dev.attune.cli.command.transfer;

import dev.attune.api.apply.SourceChange;
import dev.attune.api.changes.ChangeInfo;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.PlanResult;
import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.command.support.PagedList;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SkippedFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The JSON that {@code apply --watch} prints for a round. */
record SyncReport(List<ChangeInfo> changes, List<SkippedFile> leftOut, List<String> notes) {
    static SyncReport of(SourceClient source, ApplyPlan plan, PlanResult result) {
        List<String> notes = new ArrayList<>(plan.notes());
        if (plan.unchanged() > 0) notes.add(plan.unchanged() + " files are unchanged");
        if (plan.releasing() > 0) notes.add(plan.releasing() + " files are in a rollout");
        plan.files().stream()
                .filter(each -> each.drift().settingsChanged())
                .map(each ->
                        "Settings of " + ImportedEnvironment.settingsKey(each.file()) + ": " + PlanText.settings(each))
                .distinct()
                .forEach(notes::add);
        notes.addAll(PlanText.describe(result, source.environment()));
        return new SyncReport(readChanges(source, result), plan.imported().skipped(), notes);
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
