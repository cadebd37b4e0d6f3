package dev.attune.cli.apply;

import dev.attune.api.apply.AppliedCommit;
import dev.attune.cli.api.LevelLookup;
import dev.attune.cli.repository.CommitAncestry;
import dev.attune.cli.repository.GitHistory;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the repeated job of an older commit from undoing the commits after it.
 *
 * @param history empty if the files come from no commit
 * @param environment the environment variables, for Git's credentials
 */
public record CommitOrder(
        SourceClient source, Optional<GitHistory> history, Map<String, String> environment, boolean allowOlder) {
    private static final int ID_LENGTH = 10;

    /**
     * The place of a commit in the history of its source.
     *
     * @param newest the commit to record; null if there is no new one
     */
    record Result(@Nullable AppliedCommit newest, boolean older) {}

    /** Compares the commit with the last one. Fails with {@code FAILED_PRECONDITION} if it is older, unless that is allowed. */
    Result check(@Nullable AppliedCommit last, Consumer<String> notes) throws IOException {
        if (history.isEmpty()
                || (last != null && last.id().equals(history.get().head().id()))) return new Result(null, false);
        try (CommitAncestry ancestry = new CommitAncestry(history.get())) {
            AppliedCommit commit = ancestry.describe(last);
            if (last == null || !ancestry.precedes(last) || ancestry.isNewestOf(last.branch(), environment))
                return new Result(commit, false);
            notes.accept("warning: " + requireOlderAllowed(commit, last));
            return new Result(null, true);
        }
    }

    private String requireOlderAllowed(AppliedCommit commit, AppliedCommit last) {
        String finding = "commit " + commit.id().substring(0, ID_LENGTH) + " is older than commit "
                + last.id().substring(0, ID_LENGTH) + ", which was applied before";
        if (allowOlder) return finding + ".";
        if (!new LevelLookup(source::client).enables(CompatibilityLevel.Behavior.OLDER_COMMITS_REFUSED))
            return finding + ". From compatibility level 5, that needs --allow-older.";
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "Nothing was applied: " + finding
                        + ". Apply the newest commit, or add --allow-older to undo the later ones.");
    }
}
