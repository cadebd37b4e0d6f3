package dev.attune.cli.command.support;

import dev.attune.api.ApiValues;
import dev.attune.api.changes.ChangeDetails;
import dev.attune.api.changes.RollbackPlan;
import dev.attune.api.changes.UndoPlan;
import dev.attune.api.files.DiffResponse;
import dev.attune.api.files.FileLocation;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats the plans of an undo and of a rollback to a time. */
public final class RollbackPlanText {
    private RollbackPlanText() {}

    static String format(UndoPlan plan) {
        List<String> lines = new ArrayList<>();
        for (RollbackPlan.File file : plan.files()) {
            lines.add(show(file.location()) + (file.to() == 0 ? ": delete" : "") + describeImporters(file.importers()));
            lines.addAll(describeChanges(file));
        }
        plan.endedRollouts().forEach(each -> lines.add(describeEnded(each)));
        return String.join("\n", lines);
    }

    static String format(RollbackPlan plan) {
        List<String> lines = new ArrayList<>();
        for (RollbackPlan.File file : plan.files()) {
            lines.add(show(file.location()) + ": " + describeMove(file) + describeImporters(file.importers()));
            lines.addAll(describeChanges(file));
        }
        plan.endedRollouts().forEach(each -> lines.add(describeEnded(each)));
        if (!plan.kept().isEmpty() || !plan.unreadable().isEmpty()) lines.add("Not included:");
        for (String each : plan.unreadable())
            lines.add("  " + each + ": an import that has changed, and that you may not read (ask its owner)");
        for (RollbackPlan.Kept each : plan.kept()) lines.add("  " + show(each.location()) + ": " + explain(each));
        return String.join("\n", lines);
    }

    /** Returns an indented line for each key or line that a change alters in a canary rule. */
    public static List<String> describeChanges(ChangeDetails.CanaryDiff diff) {
        return describeChanges(diff.keys(), diff.lines(), diff.omitted(), List.of());
    }

    private static List<String> describeChanges(RollbackPlan.File file) {
        return describeChanges(file.keys(), file.lines(), file.omitted(), ApiValues.orEmpty(file.emergencies()));
    }

    private static List<String> describeChanges(
            List<DiffResponse.Key> keys, List<DiffResponse.Line> changedLines, int omitted, List<String> undone) {
        List<String> lines = new ArrayList<>();
        List<String> emergencies = new ArrayList<>(undone);
        for (DiffResponse.Key key : keys)
            lines.add("  " + key.key() + ": " + show(key.before()) + " -> " + show(key.after())
                    + (emergencies.remove(key.key()) ? "  (undoes an emergency release)" : ""));
        for (DiffResponse.Line line : changedLines)
            lines.add((line.after() == null ? "  - " : "  + ") + line.text().stripTrailing());
        if (omitted > 0) lines.add("  and " + omitted + " more");
        if (!emergencies.isEmpty())
            lines.add("  (undoes an emergency release of " + String.join(", ", emergencies) + ")");
        return lines;
    }

    private static String describeEnded(long rollout) {
        return "Also stops rollout " + rollout + ", in all its files";
    }

    private static String describeMove(RollbackPlan.File file) {
        if (file.from() == file.to()) return "unchanged, but its rollout ends";
        if (file.to() == 0) return "delete";
        return file.from() == 0 ? "restore release " + file.to() : "release " + file.from() + " -> " + file.to();
    }

    private static String describeImporters(List<String> names) {
        return names.isEmpty() ? "" : ", imported by " + String.join(", ", names);
    }

    private static String explain(RollbackPlan.Kept kept) {
        String names = String.join(", ", kept.names());
        String file = show(kept.location());
        return switch (kept.reason()) {
            case "shared" -> "a shared file" + describeImporters(kept.names()) + " (add --shared)";
            case "secrets" ->
                (names.isEmpty() ? "the whole file, which has a rotated secret" : "the rotated secret " + names)
                        + " (add --secrets)";
            case "new" -> "created since (add --delete-new)";
            case "recreated" ->
                "deleted at an unknown time, and created again (attune rollback " + file + " " + names + ")";
            case "canary" -> "a canary rule (attune canary drop " + file + " " + names + ")";
            case "rollout" ->
                "a rollout in progress (attune rollout abort " + kept.location().environment() + " " + names + ")";
            default -> kept.reason() + " " + names;
        };
    }

    private static String show(@Nullable String value) {
        if (value == null) return "(absent)";
        return value.isEmpty() ? "(empty)" : value.replace("\n", "\\n");
    }

    private static String show(FileLocation file) {
        return FileAddress.show(new Coordinate(file.environment(), file.application(), file.cluster(), file.file()));
    }
}
