package dev.attune.api.apply;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The Git commit that a source has applied last.
 *
 * @param branch the branch that was checked out; empty for none
 * @param ancestors the IDs of its nearest ancestors, because the clone of an older commit may lack this one
 */
public record AppliedCommit(String id, String branch, List<String> ancestors) {
    /** The maximum number of ancestors. */
    public static final int ANCESTORS_MAX = 200;

    private static final int BRANCH_LENGTH_MAX = 1_024;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{40}");

    public AppliedCommit {
        ancestors = List.copyOf(ancestors);
        if (!ID.matcher(id).matches() || !ancestors.stream().allMatch(ID.asMatchPredicate()))
            throw new IllegalArgumentException("id, ancestors: not a commit (expected: 40 hexadecimal digits)");
        if (ancestors.size() > ANCESTORS_MAX)
            throw new IllegalArgumentException(
                    "ancestors: " + ancestors.size() + " (expected: <= " + ANCESTORS_MAX + ")");
        if (branch.length() > BRANCH_LENGTH_MAX)
            throw new IllegalArgumentException("branch: too long (expected: <= " + BRANCH_LENGTH_MAX + " characters)");
    }
}
