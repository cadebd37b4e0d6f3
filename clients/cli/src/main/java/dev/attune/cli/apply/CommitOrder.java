package dev.attune.cli.apply;

import dev.attune.api.apply.AppliedCommit;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.repository.CommitAncestry;
import dev.attune.cli.repository.GitCheckout;
import dev.attune.cli.repository.GitHistory;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the repeated job of an older commit from undoing the commits after it.
 *
 * @param environment the environment variables, for Git's credentials
 */
public record CommitOrder(GitCheckout checkout, Map<String, String> environment, boolean allowOlder) {
    private static final int ID_LENGTH = 10;

    /**
     * The place of a commit in the history of its source.
     *
     * @param newest the commit to record; null if there is no new one
     */
    record Result(@Nullable AppliedCommit newest, boolean older) {
        static final Result NONE = new Result(null, false);
    }

    /** Compares the commit with the last one. Fails with {@code FAILED_PRECONDITION} if it is older or lacks that one, unless that is allowed. */
    Result check(@Nullable AppliedCommit last, Consumer<CodedWarning> warnings) throws IOException {
        GitHistory history = checkout.history().orElse(null);
        checkout.warning().ifPresent(warnings);
        if (checkout.equals(GitCheckout.NONE) && last != null)
            warnings.accept(describeUnknownOrder("this folder without Git", last, ""));
        if (history == null || (last != null && last.id().equals(history.head().id()))) return Result.NONE;
        try (CommitAncestry ancestry = new CommitAncestry(history)) {
            AppliedCommit commit = ancestry.describe(last);
            if (last == null || ancestry.follows(last)) return new Result(commit, false);
            String newest = ancestry.findNewestOf(last.branch(), environment).orElse("");
            if (newest.equals(commit.id())) return new Result(commit, false);
            if (ancestry.precedes(last) || isLeftBehind(commit, last, newest)) {
                warnings.accept(WarningCode.COMMIT_OLDER.with(
                        requireAllowed(name(commit) + " is older than", last, "Apply the newest commit")));
                return new Result(null, true);
            }
            if (!ancestry.mayHide(last)) {
                warnings.accept(WarningCode.COMMIT_OLDER.with(
                        requireAllowed("the history of " + name(commit) + " lacks", last, "Merge that commit")));
                return new Result(commit, false);
            }
            warnings.accept(describeUnknownOrder(name(commit), last, " Use a full clone of the current branch."));
            // The next job of the applied branch need not follow a commit of another one.
            boolean aside = !allowOlder && !newest.isEmpty() && !commit.branch().equals(last.branch());
            return aside ? Result.NONE : new Result(commit, false);
        }
    }

    /** A branch that ends with the applied commit has no newer one, whatever a shallow clone or a force push hides. */
    private static boolean isLeftBehind(AppliedCommit commit, AppliedCommit last, String newest) {
        return newest.equals(last.id())
                && !commit.branch().isEmpty()
                && commit.branch().equals(last.branch());
    }

    private static CodedWarning describeUnknownOrder(String subject, AppliedCommit last, String advice) {
        return WarningCode.COMMIT_ORDER_UNKNOWN.with(subject + " is not known to follow " + name(last)
                + ", which was applied before, so it may undo later commits." + advice);
    }

    private static String name(AppliedCommit commit) {
        return "commit " + commit.id().substring(0, ID_LENGTH);
    }

    private String requireAllowed(String relation, AppliedCommit last, String advice) {
        String finding = relation + " " + name(last) + ", which was applied before";
        if (allowOlder) return finding + ".";
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "Nothing was applied: " + finding + ". " + advice + ", or add --allow-older to undo the later ones.");
    }
}
