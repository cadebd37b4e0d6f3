package dev.attune.cli.command.transfer;

import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.PlannedFile;
import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.repository.GitHistory;
import dev.attune.config.record.Excerpts;
import dev.attune.model.config.Release;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the message of a change that comes from Git, in the form that {@link CommitAuthors} reads. */
final class CommitMessage {
    private static final int LENGTH_MAX = Release.MESSAGE_LENGTH_MAX / 2;
    private static final int WARNINGS_LENGTH = 150;
    private static final int AUTHOR_LENGTH_MAX = 300;

    private CommitMessage() {}

    /** Returns the title with the commit and the authors of the plan's edits; only the title without a history. */
    static String describe(String title, Optional<GitHistory> history, SourceClient source, ApplyPlan plan)
            throws IOException {
        if (history.isEmpty() || plan.changes().isEmpty()) return title;
        Set<String> owned = plan.imported().files().keySet().stream()
                .map(PlannedFile::pathOf)
                .collect(Collectors.toSet());
        Set<String> edited = new HashSet<>();
        for (PlannedFile each : plan.files()) {
            edited.add(Objects.requireNonNullElse(
                    each.desired().origin(), each.file().file()));
            if (each.drift().settingsChanged()) edited.add("attune.json");
        }
        GitHistory.Authors authors = history.get().findAuthors(source.findReleasedCommit(owned), edited);
        String details =
                list(history.get().head().id(), authors, LENGTH_MAX - Math.min(title.length(), LENGTH_MAX / 4));
        return Excerpts.truncate(title, LENGTH_MAX - details.length() - 1) + details;
    }

    private static String list(String head, GitHistory.Authors authors, int lengthMax) {
        var text = new StringBuilder(authors.commits().containsValue(head) ? "\n" : "\n\nCommit " + head);
        int omitted = 0;
        for (Map.Entry<String, String> each : authors.commits().entrySet()) {
            String line = "\n" + Excerpts.truncate(each.getKey().replace(';', ' '), AUTHOR_LENGTH_MAX) + ", commit "
                    + each.getValue();
            if (text.length() + line.length() > lengthMax - WARNINGS_LENGTH) omitted++;
            else text.append(line);
        }
        if (omitted > 0) text.append("\n" + omitted + " more authors are not listed, and can approve.");
        if (authors.shallow()) text.append("\nThe clone is shallow, so authors may be missing.");
        return text.toString();
    }
}
