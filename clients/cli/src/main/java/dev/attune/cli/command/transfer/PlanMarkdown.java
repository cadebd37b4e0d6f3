package dev.attune.cli.command.transfer;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.VoteResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.PlannedFile;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.output.ForecastText;
import dev.attune.cli.output.KeyEffectText;
import dev.attune.cli.output.Markdown;
import dev.attune.cli.repository.GitBranch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats a dry run as a comment for a pull request. */
final class PlanMarkdown {
    // A comment on GitHub has at most 65,536 characters.
    private static final int LENGTH_MAX = 60_000;
    private static final int KEYS_SHOWN_MAX = 20;

    private final StringBuilder text = new StringBuilder();
    private final Predicate<CodedWarning> accepted;
    private int omitted;

    private PlanMarkdown(Predicate<CodedWarning> accepted) {
        this.accepted = accepted;
    }

    /** @param vote null if the instances were not asked */
    static String describe(
            String environment,
            Optional<GitBranch.Commit> commit,
            ApplyPlan plan,
            @Nullable VoteResponse vote,
            List<CodedWarning> warnings,
            Predicate<CodedWarning> accepted,
            boolean diffs) {
        var report = new PlanMarkdown(accepted);
        report.add("### Attune, " + Markdown.inline(environment) + ": "
                + judge(plan, vote, !warnings.stream().allMatch(accepted)) + "\n");
        commit.ifPresent(each -> report.add("Commit " + each.id() + ": " + Markdown.inline(each.subject()) + "\n"));
        report.add(PlanText.summarize(plan) + "\n");
        // The most important entries come first, because a long report is truncated.
        plan.problems().forEach(each -> report.addItem("**Invalid:**", each.path() + ": " + each.problem()));
        plan.files().stream()
                .filter(PlannedFile::isDeletion)
                .forEach(each -> report.addItem("**Deletes:**", FileAddress.show(each.file())));
        PlanText.listConditions(plan).forEach(each -> report.addItem("**After the merge:**", each));
        List<String> importNotes = new ArrayList<>();
        Map<VoteResponse.Key, CodedWarning> ofKeys = vote == null ? Map.of() : ForecastText.findKeyWarnings(vote);
        for (CodedWarning each : warnings)
            if (!ofKeys.containsValue(each)) report.addWarning(each, Markdown.inline(each.message()));
        for (String each : plan.remarks().notes()) {
            if (plan.imported().notes().contains(each)) importNotes.add(toItem("Note:", each));
            else report.addItem("Note:", each);
        }
        if (vote != null) report.addVote(vote, ofKeys);
        if (!warnings.isEmpty())
            report.addItem(
                    "Warning codes:",
                    warnings.stream().map(CodedWarning::code).distinct().collect(Collectors.joining(",")));
        report.addFolded(
                "Changed files",
                plan.files().stream().map(each -> describe(each, diffs)).toList());
        plan.imported()
                .skipped()
                .forEach(each -> importNotes.add(toItem("Left out:", each.path() + ": " + each.reason())));
        report.addFolded("Notes on the source", importNotes);
        return report.text
                + (report.omitted == 0
                        ? ""
                        : "\n**Entries that are only in the job's log: " + report.omitted + ".**\n");
    }

    private static String judge(ApplyPlan plan, @Nullable VoteResponse vote, boolean warns) {
        if (!plan.problems().isEmpty()) return "invalid";
        String suffix = warns ? ", with warnings" : "";
        if (!plan.hasDrift()) return "no changes" + suffix;
        if (vote == null || vote.outcome().equals(VoteResponse.UNCHECKED)) return "not checked";
        if (!vote.outcome().equals(VoteResponse.ACCEPTED)) return "would be refused";
        return "accepted" + suffix;
    }

    private void addWarning(CodedWarning warning, String markdown) {
        add("* " + (accepted.test(warning) ? "Accepted warning: " : "**Warning:** ") + markdown);
    }

    private void addVote(VoteResponse vote, Map<VoteResponse.Key, CodedWarning> ofKeys) {
        addItem("Vote:", vote.summary());

        List<String> others = new ArrayList<>();
        for (VoteResponse.Key each : ApiValues.orEmpty(vote.forecast())) {
            CodedWarning warning = ofKeys.get(each);
            if (warning != null) addWarning(warning, describe(each));
            else others.add("* " + describe(each));
        }
        if (others.size() > KEYS_SHOWN_MAX) addFolded("Keys without a warning", others);
        else others.forEach(this::add);
    }

    private static String describe(VoteResponse.Key key) {
        return Markdown.inline(key.key()) + ": **" + KeyEffectText.describe(key.effect()) + "** on " + key.instances()
                + (key.instances() == 1 ? " instance of " : " instances of ") + Markdown.inline(key.application())
                + (key.detail().isEmpty() ? "" : " (" + Markdown.inline(key.detail()) + ")");
    }

    private static String describe(PlannedFile file, boolean diffs) {
        String diff = (file.drift().settingsChanged() ? "settings: " + PlanText.settings(file) + "\n" : "")
                + (diffs ? PlanText.diff(file) : "");
        return "#### " + file.action() + " " + Markdown.inline(FileAddress.show(file.file()))
                + (diff.isEmpty() ? "" : "\n\n" + Markdown.block("diff", diff));
    }

    private void addFolded(String title, List<String> entries) {
        if (entries.isEmpty()) return;
        text.append("\n<details><summary>" + title + ": " + entries.size() + "</summary>\n\n");
        entries.forEach(this::add);
        text.append("\n</details>\n");
    }

    private void addItem(String label, String untrusted) {
        add(toItem(label, untrusted));
    }

    private static String toItem(String label, String untrusted) {
        return "* " + label + " " + Markdown.inline(untrusted);
    }

    /** Adds an entry whole or not at all, because half of one would leave its code open. */
    private void add(String entry) {
        if (text.length() + entry.length() > LENGTH_MAX) omitted++;
        else text.append(entry).append('\n');
    }
}
