package dev.attune.cli.command.transfer;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.FileDrift;
import dev.attune.api.apply.SourceChange;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.PlanResult;
import dev.attune.cli.apply.PlannedFile;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.FailedRelease;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.command.support.UnifiedDiff;
import dev.attune.cli.migration.SkippedFile;
import dev.attune.cli.mirror.MirrorVerifier;
import dev.attune.cli.output.CliJson;
import dev.attune.model.config.Coordinate;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats plans and their results for people. */
final class PlanText {
    private static final int NEW_CONTENTS_MAX = 20;

    private PlanText() {}

    /** Returns the files with their diffs, the remarks and a summary. */
    static String describe(ApplyPlan plan, boolean diffs) {
        var text = new StringBuilder();
        Set<Coordinate> brief = diffs ? selectBrief(plan) : Set.of();
        for (PlannedFile each : plan.files()) {
            text.append(describe(each)).append('\n');
            if (each.drift().settingsChanged()) text.append("  settings: " + settings(each) + "\n");
            if (diffs && !brief.contains(each.file()))
                diff(each)
                        .lines()
                        .forEach(line -> text.append("  ").append(line).append('\n'));
        }
        if (!brief.isEmpty())
            text.append("The contents of " + brief.size() + " new files are not shown. --output json has them.\n");
        text.append(listSkipped("Left out:", plan.imported().skipped()));
        plan.notes()
                .forEach(
                        note -> text.append(TimeFormatter.localizeMessage(note)).append('\n'));
        if (plan.changes().size() > 1)
            text.append("The files need " + plan.changes().size()
                    + " changes. Each change is atomic, but the series is not.\n");
        listConditions(plan)
                .forEach(
                        each -> text.append(TimeFormatter.localizeMessage(each)).append('\n'));
        return text + summarize(plan);
    }

    /** Returns the new files if they are too many to read. It leaves out an overlay that may replace the values of an existing file. */
    private static Set<Coordinate> selectBrief(ApplyPlan plan) {
        Set<Coordinate> added = plan.files().stream()
                .filter(each -> each.drift().kind() == DriftState.NEW)
                .map(PlannedFile::file)
                .collect(Collectors.toSet());
        Set<Coordinate> brief = added.stream()
                .filter(each -> added.contains(new Coordinate(
                        each.environment(), each.application(), Coordinate.DEFAULT_CLUSTER, each.file())))
                .collect(Collectors.toSet());
        return brief.size() > NEW_CONTENTS_MAX ? brief : Set.of();
    }

    /** Returns what the release would meet: approvals, a freeze, or the stages of a rollout policy. */
    static List<String> listConditions(ApplyPlan plan) {
        Stream<String> policies = plan.changes().stream()
                .map(ApplyPlan.Step::rolloutPolicy)
                .filter(name -> !name.isEmpty())
                .distinct()
                .map(name -> "Rollout policy " + name + " applies, unless --strategy overrides it.");
        return Stream.concat(plan.conditions().stream(), policies).toList();
    }

    /** Returns the number of files for each action. */
    static String summarize(ApplyPlan plan) {
        Map<String, Long> counts = plan.files().stream()
                .collect(Collectors.groupingBy(PlannedFile::action, LinkedHashMap::new, Collectors.counting()));
        if (plan.releasing() > 0) counts.put("in a rollout", (long) plan.releasing());
        if (!plan.problems().isEmpty())
            counts.put("invalid", (long) plan.problems().size());
        var text = new StringBuilder(counts.isEmpty() ? "No changes: " : "Plan: ");
        counts.forEach((action, count) -> text.append(count + " " + action + ", "));
        return text.append(plan.unchanged() + " unchanged.").toString();
    }

    static String describe(PlannedFile file) {
        return file.action() + " " + FileAddress.show(file.file());
    }

    static String settings(PlannedFile file) {
        DesiredSettings settings = file.desired().settings();
        return settings == null ? "declared values" : CliJson.line(CliJson.tree(settings));
    }

    /** Returns the hunks of a unified diff, or why there are none. */
    static String diff(PlannedFile file) {
        FileDrift drift = file.drift();
        if (drift.kind() == DriftState.SAME) return "";
        if (drift.problem() != null) return "(not shown, because it may contain a secret)\n";
        if (drift.before() == null || drift.after() == null) return "(binary, or too large to show)\n";
        String diff = UnifiedDiff.of("", drift.before(), "", drift.after());
        if (!diff.isEmpty()) return diff.split("\n", 3)[2];
        return drift.kind() == DriftState.CHANGED
                ? "(only the encoding, the format or the order of secrets differs)\n"
                : "";
    }

    /** Returns one line for each change that is not released, and a line for those that are. */
    static List<String> describe(PlanResult result, String environment) {
        Set<String> lines = new LinkedHashSet<>();
        result.withdrawn().forEach(id -> lines.add("Withdrew change " + id + ", which is obsolete."));
        long released = result.changes().stream()
                .filter(each -> PlanResult.isReleased(each) && !each.id().isEmpty())
                .count();
        if (released > 0) lines.add(released == 1 ? "Released." : "Released " + released + " changes.");
        for (SourceChange each : result.changes()) {
            String change = "Change " + each.id();
            switch (each.state()) {
                case "RELEASED" -> {
                    if (each.id().isEmpty()) lines.add("Stored the settings.");
                }
                case "REVIEW" ->
                    lines.add(change + " waits for approval: attune change approve " + environment + " " + each.id());
                case "RELEASING" -> lines.add(change + " is being " + each.note() + ".");
                case "DEFERRED" ->
                    lines.add("Some files wait for an earlier change. Run the command again once that is released.");
                default -> lines.add(change + describeUnreleased(each));
            }
        }
        return List.copyOf(lines);
    }

    private static String describeUnreleased(SourceChange change) {
        return FailedRelease.find(change.state(), change.note())
                .map(failure -> " was " + failure.describe())
                .orElseGet(() -> " is " + change.state().toLowerCase(Locale.ROOT) + " and not released"
                        + (change.note().isEmpty() ? "." : ": " + TimeFormatter.localizeMessage(change.note())));
    }

    /** Returns the skipped files with their reasons below a heading; empty if there are none. */
    static String listSkipped(String heading, List<SkippedFile> skipped) {
        if (skipped.isEmpty()) return "";
        return skipped.stream()
                .sorted(Comparator.comparing(SkippedFile::reason))
                .map(each -> "  " + each.path() + ": " + each.reason() + "\n")
                .collect(Collectors.joining("", "\n" + heading + "\n", ""));
    }

    /** Prints the result of {@code --verify}. Scripts read each line of the standard output as a difference, so the rest goes to stderr. */
    static void printVerification(CommandContext context, MirrorVerifier.Report report) {
        context.answer(CliJson.tree(report), report::describe);
        if (!context.json() && !report.leftOut().isEmpty())
            context.terminal()
                    .say(listSkipped("Left out of the import:", report.leftOut())
                            .strip());
    }
}
