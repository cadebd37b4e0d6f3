package dev.attune.cli.command.transfer;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.PlanExecutor;
import dev.attune.cli.apply.PlanResult;
import dev.attune.cli.apply.PlannedFile;
import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.repository.GitHistory;
import dev.attune.config.change.CommitAuthors;
import dev.attune.config.record.Excerpts;
import dev.attune.model.config.Release;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The message and the authors of a change that may come from Git.
 *
 * @param text lists the commits in the form that {@link CommitAuthors} reads
 * @param authors who may not approve
 * @param gaps a sentence for each reason why further authors may be able to approve
 */
record CommitMessage(String text, List<String> authors, List<String> gaps) {
    private static final int LENGTH_MAX = Release.MESSAGE_LENGTH_MAX / 2;
    private static final int WARNINGS_LENGTH = 150;

    /** Returns the title with the commit and the authors of the plan's edits; only the title without a history. */
    static CommitMessage of(String title, Optional<GitHistory> history, SourceClient source, ApplyPlan plan)
            throws IOException {
        if (history.isEmpty() || plan.changes().isEmpty()) return new CommitMessage(title, List.of(), List.of());
        Set<String> owned = plan.imported().files().keySet().stream()
                .map(PlannedFile::pathOf)
                .collect(Collectors.toSet());
        Set<String> edited = new HashSet<>();
        for (PlannedFile each : plan.files()) {
            edited.add(Objects.requireNonNullElse(
                    each.desired().origin(), each.file().file()));
            if (each.drift().settingsChanged()) edited.add("attune.json");
        }
        List<String> gaps = new ArrayList<>();
        GitHistory.Authors authors = history.get().findAuthors(source.findReleasedCommit(owned, gaps::add), edited);
        List<String> stored = authors.commits().keySet().stream()
                .limit(CommitAuthors.AUTHORS_MAX)
                .map(each -> Excerpts.truncate(each, CommitAuthors.LENGTH_MAX - 1))
                .toList();
        var details = new StringBuilder();
        int omitted = list(
                details, history.get().head().id(), authors, LENGTH_MAX - Math.min(title.length(), LENGTH_MAX / 4));
        int unknown = Math.min(omitted, authors.commits().size() - stored.size());
        if (unknown > 0) gaps.add(unknown + " more authors are not listed, and can approve.");
        else if (omitted > 0) details.append("\n" + omitted + " more authors are not listed.");
        if (authors.shallow()) gaps.add("The clone is shallow, so authors may be missing. Use a full clone.");
        if (history.get().modified()) details.append("\nThe checkout was modified.");
        gaps.forEach(each -> details.append('\n').append(each));
        String text = Excerpts.truncate(title, Math.max(1, LENGTH_MAX - details.length() - 1)) + details;
        return new CommitMessage(
                text.length() <= LENGTH_MAX ? text : Excerpts.truncate(text, LENGTH_MAX - 1), stored, gaps);
    }

    /** Carries out a plan with this message. Missing authors are a warning only if a change needs approval. */
    PlanResult submit(PlanExecutor executor, ApplyPlan plan, boolean retry, Consumer<CodedWarning> warnings)
            throws InterruptedException {
        PlanResult result = executor.execute(plan, text, authors, retry);
        if (result.changes().stream().anyMatch(each -> each.state().equals("REVIEW")))
            gaps.forEach(each -> warnings.accept(WarningCode.AUTHORS_INCOMPLETE.with(each)));
        return result;
    }

    /** Appends the commits, and returns the number of authors that do not fit. */
    private static int list(StringBuilder text, String head, GitHistory.Authors authors, int lengthMax) {
        text.append(authors.commits().containsValue(head) ? "\n" : "\n\nCommit " + head);
        int omitted = 0;
        for (Map.Entry<String, String> each : authors.commits().entrySet()) {
            String line = "\n" + Excerpts.truncate(each.getKey().replace(';', ' '), CommitAuthors.LENGTH_MAX)
                    + ", commit " + each.getValue();
            if (text.length() + line.length() > lengthMax - WARNINGS_LENGTH) omitted++;
            else text.append(line);
        }
        return omitted;
    }
}
