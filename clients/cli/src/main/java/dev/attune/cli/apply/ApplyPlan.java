package dev.attune.cli.apply;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.AppliedCommit;
import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.FileProblem;
import dev.attune.api.apply.SourceRollout;
import dev.attune.api.apply.SourceUpdate;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.output.WarningLog;
import dev.attune.model.config.Coordinate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What applying a source would do.
 *
 * @param changes the valid files, in the order of their release
 * @param problems the files that cannot be released
 * @param releasable whether the changes may be released: the only problems, if any, are stopped edits of other applications
 * @param releasing the number of files whose desired content is in a rollout
 * @param conditions the approvals and freezes that the release would meet; only in a dry run
 * @param rollouts the running rollouts that deliver values of the source, and the obsolete ones. A plan for a release has stopped those
 * @param commit the commit to record as applied; null if there is no new one
 */
public record ApplyPlan(
        ImportedEnvironment imported,
        List<Step> changes,
        List<FileProblem> problems,
        boolean releasable,
        int unchanged,
        int releasing,
        Remarks remarks,
        List<String> conditions,
        Ownership ownership,
        List<SourceRollout> rollouts,
        @Nullable AppliedCommit commit) {
    /** The consequence of a stopped edit for a plan that {@link #isPartial}. */
    public static final String PARTIAL = "only the other applications were applied";

    private static final int PROBLEMS_SHOWN = 20;

    /**
     * One change.
     *
     * @param needs the files that must be released first
     * @param rolloutPolicy the policy that demands a rollout; empty for none
     */
    public record Step(List<PlannedFile> files, Set<PlannedFile> needs, String rolloutPolicy) {
        /** Returns a rollout that delivers earlier values of the source to one of the files. */
        public Optional<SourceRollout> findRunning() {
            return files.stream()
                    .flatMap(file -> ApiValues.orEmpty(file.drift().rollouts()).stream())
                    .filter(each -> !each.obsolete())
                    .findFirst();
        }
    }

    /**
     * What the server learns of the source besides its changes.
     *
     * @param update the files that the source adopts and forgets, and the changes that it tracked before this run
     * @param recorded the unchanged files that the source submits, so that its next changes are recognized
     * @param edited the files with manual edits that stay
     */
    public record Ownership(SourceUpdate update, List<DesiredFile> recorded, Set<Coordinate> edited) {}

    /** What the user must know besides the diffs. */
    public record Remarks(List<String> notes, List<CodedWarning> warnings) {}

    /** Returns one line for each note and warning. */
    public List<String> notes() {
        return Stream.concat(remarks.notes.stream(), remarks.warnings.stream().map(WarningLog::describe))
                .toList();
    }

    public List<PlannedFile> files() {
        return changes.stream().flatMap(each -> each.files.stream()).toList();
    }

    /** Returns the rollouts that deliver values of the source. */
    public List<Long> listContinuing() {
        return rollouts.stream()
                .filter(each -> !each.obsolete())
                .map(SourceRollout::number)
                .toList();
    }

    public boolean hasDrift() {
        return !changes.isEmpty() || releasing > 0;
    }

    /** Returns whether the plan releases the changes of some applications although others have a stopped edit. */
    public boolean isPartial() {
        return releasable && !problems.isEmpty() && !changes.isEmpty();
    }

    /** Returns whether there is a reason to carry out the plan, and none against it. */
    public boolean mayRun() {
        return problems.isEmpty() || isPartial();
    }

    /** Throws if a file is invalid. The message starts with {@code consequence}. */
    public void requireValid(String environment, String consequence) {
        if (problems.isEmpty()) return;
        // Leaving out a renamed file would only delete the old one.
        boolean deletes = files().stream().anyMatch(each -> each.drift().kind() == DriftState.DELETED);
        throw new IllegalArgumentException(consequence
                + (deletes || releasable
                        ? ". Correct these files:"
                        : ". Correct these files, or leave them out with --exclude:")
                + listProblems(environment));
    }

    /** Returns the first problems, each on a new line. */
    public String listProblems(String environment) {
        var text = new StringBuilder();
        problems.stream()
                .limit(PROBLEMS_SHOWN)
                .forEach(each -> text.append("\n  " + environment + "/" + each.path() + ": " + each.problem()));
        if (problems.size() > PROBLEMS_SHOWN) text.append("\n  … and " + (problems.size() - PROBLEMS_SHOWN) + " more");
        if (text.indexOf("--format") >= 0)
            text.append(
                    "\nIn a folder, declare a format in attune.json instead of --format: {\"files\": [{\"application\": \"APP\", \"file\": \"FILE\", \"format\": \"FORMAT\"}]}");
        return text.toString();
    }
}
