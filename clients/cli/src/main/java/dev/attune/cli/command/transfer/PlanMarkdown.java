package dev.attune.cli.command.transfer;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.VoteResponse;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.PlannedFile;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.output.KeyEffectText;
import dev.attune.cli.output.Markdown;
import org.jspecify.annotations.Nullable;

/** Formats a dry run as a comment for a pull request. */
final class PlanMarkdown {
    // A comment on GitHub has at most 65,536 characters.
    private static final int LENGTH_MAX = 60_000;

    private final StringBuilder text = new StringBuilder();
    private int omitted;

    private PlanMarkdown() {}

    /** @param vote null if the instances were not asked */
    static String describe(String environment, ApplyPlan plan, @Nullable VoteResponse vote, boolean diffs) {
        var report = new PlanMarkdown();
        report.add("### Attune, " + Markdown.inline(environment) + ": " + judge(plan, vote) + "\n\n"
                + PlanText.summarize(plan) + "\n");
        plan.problems().forEach(each -> report.addItem("**Invalid:**", each.path() + ": " + each.problem()));
        if (vote != null) report.addVote(vote);
        plan.notes().forEach(each -> report.addItem("Note:", each));
        plan.imported().skipped().forEach(each -> report.addItem("Left out:", each.path() + ": " + each.reason()));
        for (PlannedFile each : plan.files()) {
            String diff = (each.drift().settingsChanged() ? "settings: " + PlanText.settings(each) + "\n" : "")
                    + (diffs ? PlanText.diff(each) : "");
            report.add("\n#### " + each.action() + " " + Markdown.inline(FileAddress.show(each.file()))
                    + (diff.isEmpty() ? "" : "\n\n" + Markdown.block("diff", diff)));
        }
        return report.text
                + (report.omitted == 0
                        ? ""
                        : "\n**Entries that are only in the job's log: " + report.omitted + ".**\n");
    }

    private static String judge(ApplyPlan plan, @Nullable VoteResponse vote) {
        if (!plan.problems().isEmpty()) return "invalid";
        if (!plan.hasDrift()) return "no changes";
        if (vote == null || vote.outcome().equals(VoteResponse.UNCHECKED)) return "not checked";
        if (!vote.outcome().equals(VoteResponse.ACCEPTED)) return "would be refused";
        boolean warns = !ApiValues.orEmpty(vote.gaps()).isEmpty()
                || ApiValues.orEmpty(vote.forecast()).stream().anyMatch(VoteResponse.Key::warning);
        return warns ? "accepted, with warnings" : "accepted";
    }

    private void addVote(VoteResponse vote) {
        addItem("Vote:", vote.summary());
        ApiValues.orEmpty(vote.gaps()).forEach(each -> addItem("**Warning:**", each));
        for (VoteResponse.Key each : ApiValues.orEmpty(vote.forecast()))
            add("* " + (each.warning() ? "**Warning:** " : "") + Markdown.inline(each.key()) + ": **"
                    + KeyEffectText.describe(each.effect()) + "** on "
                    + each.instances() + (each.instances() == 1 ? " instance of " : " instances of ")
                    + Markdown.inline(each.application())
                    + (each.detail().isEmpty() ? "" : " (" + Markdown.inline(each.detail()) + ")"));
    }

    private void addItem(String label, String untrusted) {
        add("* " + label + " " + Markdown.inline(untrusted));
    }

    /** Adds an entry whole or not at all, because half of one would leave its code open. */
    private void add(String entry) {
        if (text.length() + entry.length() > LENGTH_MAX) omitted++;
        else text.append(entry).append('\n');
    }
}
