package dev.attune.cli.command.files;

import dev.attune.api.changes.RollbackPlan;
import dev.attune.api.files.DiffResponse;
import dev.attune.api.files.FileLocation;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats the plan of a rollback to a time. */
final class RollbackPlanText {
    private RollbackPlanText() {}

    static String format(RollbackPlan plan) {
        List<String> lines = new ArrayList<>();
        for (RollbackPlan.File file : plan.files()) {
            lines.add(show(file.location()) + ": " + describeMove(file) + describeImporters(file.importers()));
            for (DiffResponse.Key key : file.keys())
                lines.add("  " + key.key() + ": " + show(key.before()) + " -> " + show(key.after()));
            for (DiffResponse.Line line : file.lines())
                lines.add((line.after() == null ? "  - " : "  + ") + line.text().stripTrailing());
            if (file.omitted() > 0) lines.add("  and " + file.omitted() + " more");
        }
        for (long each : plan.endedRollouts())
            lines.add("Also ends rollout " + each + ", which overlaps with this rollback (may need --emergency)");
        if (!plan.kept().isEmpty() || !plan.unreadable().isEmpty()) lines.add("Not included:");
        for (String each : plan.unreadable())
            lines.add("  " + each + ": an import that has changed, and that you may not read (ask its owner)");
        for (RollbackPlan.Kept each : plan.kept()) lines.add("  " + show(each.location()) + ": " + explain(each));
        return String.join("\n", lines);
    }

    private static String describeMove(RollbackPlan.File file) {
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
