package dev.attune.cli.command.files;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.DriftResponse;
import dev.attune.api.files.DiffResponse;
import dev.attune.api.overview.BakeInfo;
import dev.attune.api.overview.HistoryPage;
import dev.attune.cli.command.support.ApiWords;
import dev.attune.cli.command.support.CourseText;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.SafeText;
import dev.attune.config.change.CommitAuthors;
import dev.attune.config.record.Excerpts;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the writes of a history for people. */
final class HistoryText {
    private static final int KEYS_MAX = 10;
    private static final int BAKE_RESULTS_MAX = 10;
    private static final int IMPORTERS_MAX = 50;
    private static final int VALUE_LENGTH_MAX = 100;

    private HistoryText() {}

    static String format(String subject, HistoryPage history) {
        List<String> lines = new ArrayList<>();
        lines.add((history.writes().isEmpty() ? "No changes in " : "Changes in ") + subject);
        for (HistoryPage.Write each : history.writes()) {
            lines.add("");
            lines.addAll(describe(each));
        }
        return lines.stream().map(SafeText::line).collect(Collectors.joining("\n"));
    }

    /** Returns a note for each part of the history that is not shown. */
    static List<String> listGaps(HistoryPage history) {
        List<String> notes = new ArrayList<>();
        if (history.before() != null) notes.add("Older writes are not shown. Use --since or a higher --limit.");
        if (history.retainedSince() != null)
            notes.add("warning: writes before " + TimeFormatter.show(history.retainedSince())
                    + " are missing, because the audit log no longer has their records.");
        if (history.unreadable() != null)
            notes.add("warning: writes of these imported files are missing, because you may not read them: "
                    + String.join(", ", history.unreadable()));
        return notes;
    }

    private static List<String> describe(HistoryPage.Write write) {
        HistoryPage.Result result = write.result();
        List<String> lines = new ArrayList<>();
        lines.add(TimeFormatter.show(write.time()) + "  write " + write.revision() + "  "
                + ApiWords.outcome(result.outcome(), result.stopped()) + "  " + write.author()
                + describeOrigin(write)
                + write.message()
                        .lines()
                        .findFirst()
                        .map(first -> ": " + TimeFormatter.localizeMessage(first))
                        .orElse(""));
        CommitAuthors.listCommits(write.message()).forEach(each -> lines.add("  " + each));
        for (HistoryPage.File file : write.files()) {
            lines.add("  " + describe(file));
            List<DiffResponse.Key> keys = ApiValues.orEmpty(file.keys());
            keys.stream().limit(KEYS_MAX).forEach(each -> lines.add("    " + describe(each)));
            int more = keys.size() + Objects.requireNonNullElse(file.moreKeys(), 0) - KEYS_MAX;
            if (more > 0) lines.add("    and " + more + " more");
            if (file.keys() == null) lines.add("    (the changed keys are not known)");
        }
        if (write.moreFiles() != null) lines.add("  and " + write.moreFiles() + " more");
        write.message()
                .lines()
                .filter(each -> each.startsWith(DriftResponse.OVERWRITES))
                .forEach(each -> lines.add("  " + TimeFormatter.localizeMessage(each)));
        if (result.importers() != null)
            lines.add("  imported by " + describeImporters(result.importers(), result.moreImporters() != null));
        // The reason of a stop by command names the person too.
        CourseText.describe(write.course()).stream()
                .filter(each -> !("  " + result.reason()).startsWith(each))
                .forEach(lines::add);
        if (result.delivery() != null) lines.add("  " + result.delivery());
        if (result.reason() != null) lines.add("  " + result.reason());
        lines.addAll(describeBake(ApiValues.orEmpty(write.bake())));
        HistoryPage.Undo undo = write.undone();
        if (undo != null)
            lines.add("  undone by " + undo.by() + " at " + TimeFormatter.show(undo.time()) + " (write "
                    + undo.revision() + ")");
        return lines;
    }

    private static List<String> describeBake(List<BakeInfo> results) {
        List<String> lines = new ArrayList<>();
        for (BakeInfo each : results.subList(0, Math.min(BAKE_RESULTS_MAX, results.size())))
            lines.add("  " + each.application() + ": " + each.result().replace('-', ' ')
                    + (each.until() == null ? "" : " until " + TimeFormatter.show(each.until()))
                    + (each.detail() == null ? "" : ": " + each.detail()));
        if (results.size() > BAKE_RESULTS_MAX)
            lines.add("  and the bake times of " + (results.size() - BAKE_RESULTS_MAX)
                    + " more applications (see -o json)");
        return lines;
    }

    private static String describeImporters(List<String> names, boolean incomplete) {
        int more = names.size() - IMPORTERS_MAX;
        return names.stream().limit(IMPORTERS_MAX).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more (see -o json)" : "")
                + (incomplete ? ", and possibly others" : "");
    }

    private static String describeOrigin(HistoryPage.Write write) {
        HistoryPage.Origin origin = write.origin();
        List<String> parts = new ArrayList<>();
        if (origin.emergency() != null) parts.add("emergency");
        if (origin.intended() != null) parts.add("intended");
        // Each apply and undo has a change request, and each protected write a rollout. People name those by the write.
        if (origin.approvers() != null || origin.releasedBy() != null) parts.add("change " + origin.change());
        if (origin.approvers() != null) parts.add("approved by " + String.join(" and ", origin.approvers()));
        if (origin.releasedBy() != null) parts.add("released by " + origin.releasedBy());
        String ended = write.result().ended();
        if (origin.since() != null) parts.add(origin.steps() + " steps since " + TimeFormatter.show(origin.since()));
        else if (origin.rollout() != null && !"canary".equals(origin.checks()))
            parts.add("rollout " + origin.rollout() + (ended == null ? "" : " until " + TimeFormatter.show(ended)));
        return parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")";
    }

    private static String describe(HistoryPage.File file) {
        boolean plain = file.cluster().equals(Coordinate.DEFAULT_CLUSTER) && !Names.hasFolder(file.file());
        String name = file.application() + "/" + (plain ? "" : file.cluster() + "/") + file.file();
        String release = name + (file.release() == null ? "" : " release " + file.release());
        String rule = "canary rule " + file.rule();
        return switch (file.action()) {
            case "release" -> release;
            case "rollback" -> release + " (undo)";
            case "restart" -> "restart of " + file.application();
            case "delete" -> name + " (deletion)";
            case "canary-set" -> release + " (only for " + rule + ")";
            case "canary-change" -> release + " (other instances for " + rule + ")";
            case "canary-drop" -> name + " (" + rule + " dropped)";
            case "canary-release" -> release + " (from " + rule + ")";
            default -> release + " (" + file.action() + ")";
        };
    }

    private static String describe(DiffResponse.Key key) {
        String name = key.key() + (key.profile() == null ? "" : " [" + key.profile() + "]");
        return key.before() == null && key.after() == null
                ? name
                : name + ": " + show(key.before()) + " -> " + show(key.after());
    }

    private static String show(@Nullable String value) {
        if (value == null) return "(none)";
        return value.isEmpty() ? "\"\"" : Excerpts.truncate(value, VALUE_LENGTH_MAX);
    }
}
