package dev.attune.workflows.promotion;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.SourceRollout;
import dev.attune.api.promotion.ComparedKey;
import dev.attune.api.promotion.PromoteResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.config.promotion.DifferenceKind;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The planned files of a promotion.
 *
 * @param origins the messages of the promoted releases, newest first
 * @param authors who wrote the promoted releases
 * @param digest identifies the releases that were compared and the keys that are copied
 * @param earlierRollouts the running rollouts of earlier runs of this promotion
 */
record PromotionPlan(
        FilePairing pairs,
        List<FileComparison.Plan> files,
        List<String> origins,
        List<String> authors,
        String digest,
        List<SourceRollout> earlierRollouts) {
    private static final int DIGEST_CHARACTERS = 12;
    private static final int PART_LENGTH_MAX = Release.MESSAGE_LENGTH_MAX / 4;

    PromotionPlan {
        files = List.copyOf(files);
    }

    PromotionScope scope() {
        return pairs.scope();
    }

    /** Fails if the plan, which copies nothing, has left out a key that the caller may have meant. */
    void requireNothingKept() {
        for (FileComparison.Plan plan : files) {
            PromoteResponse.File file = plan.description();
            List<ComparedKey> kept = listKept(file);
            if (kept.isEmpty()) continue;
            String path = file.application() + "/"
                    + (file.cluster().equals(Coordinate.DEFAULT_CLUSTER)
                                    && !file.file().contains("/")
                            ? ""
                            : file.cluster() + "/");
            String option = quote(FileHistory.toUnit(file.file(), kept.get(0).key()));
            String source = scope().from() + "/" + path + Objects.requireNonNullElse(file.sourceFile(), file.file());
            String target = scope().to() + "/" + path + file.file();
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Nothing was promoted: " + source + " differs from " + target + " in "
                            + summarize(file) + ". To copy a key, promote that file with --key " + option
                            + ". To keep it, mark it with attune file settings --environment-key " + option + ".");
        }
    }

    /** Returns a key as the argument of a shell command. */
    static String quote(String key) {
        String name = Excerpts.truncate(key, PART_LENGTH_MAX);
        return name.matches("[\\w.-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
    }

    /** A key that only the target has is left out, because it is the one difference that needs no decision. */
    private static List<ComparedKey> listKept(PromoteResponse.File file) {
        return file.skipped().stream()
                .filter(each -> each.kept() != null && !each.status().equals(DifferenceKind.TARGET_ONLY.word()))
                .toList();
    }

    private static String summarize(PromoteResponse.File file) {
        return Excerpts.truncate(
                listKept(file).stream()
                        .map(each -> FileHistory.toUnit(file.file(), each.key()) + " ("
                                + ApiValues.orEmpty(each.kept()).replace('-', ' ') + ")")
                        .distinct()
                        .collect(Collectors.joining(", ")),
                PART_LENGTH_MAX);
    }

    List<FileEdit.PutEncrypted> puts() {
        return files.stream()
                .map(FileComparison.Plan::put)
                .filter(Objects::nonNull)
                .toList();
    }

    PromoteResponse toResponse(
            String outcome, @Nullable String change, @Nullable Long rollout, List<String> withdrawn) {
        return new PromoteResponse(
                outcome,
                digest,
                change,
                rollout,
                files.stream().map(FileComparison.Plan::description).toList(),
                ApiValues.emptyToNull(withdrawn),
                ApiValues.emptyToNull(earlierRollouts));
    }

    /** Returns the message of the change. It tells the reviewers where the values come from, and what the diff does not show. */
    String describe(String reason) {
        String title = reason.isEmpty() && !origins.isEmpty()
                ? origins.get(0).lines().findFirst().orElse("")
                : reason;
        String origin = "from " + scope().from() + ", plan " + digest.substring(0, DIGEST_CHARACTERS);
        Stream<String> warnings = files.stream()
                .map(FileComparison.Plan::description)
                .flatMap(file -> Stream.concat(
                                ApiValues.orEmpty(file.codedWarnings()).stream().map(CodedWarning::message),
                                Stream.of(listKept(file))
                                        .filter(kept -> !kept.isEmpty())
                                        .map(kept -> "not copied: " + summarize(file)))
                        .map(warning ->
                                file.application() + "/" + file.cluster() + "/" + file.file() + ": " + warning));
        Stream<String> commits = origins.stream()
                .filter(each -> !each.equals(title))
                .map(each -> (each.startsWith(title + "\n") ? each.substring(title.length()) : each)
                        .strip()
                        .replaceAll("\\s*\\R\\s*", "; "));
        String details = Stream.concat(warnings, commits).collect(Collectors.joining("\n"));
        return (title.isEmpty()
                        ? "Promote " + origin
                        : Excerpts.truncate(title, PART_LENGTH_MAX) + " (promoted " + origin + ")")
                + (details.isEmpty() ? "" : "\n\n" + Excerpts.truncate(details, PART_LENGTH_MAX));
    }

    Batch toDryRun() {
        return toBatch(0, Clearance.FULL);
    }

    /** Returns a dry run that has no approvals, so that the gate applies the rules of this time to it. */
    Batch toDirectWrite(long nowMillis) {
        return toBatch(nowMillis, Clearance.ROLLOUT);
    }

    private Batch toBatch(long timeMillis, Clearance clearance) {
        return new Batch(
                List.copyOf(puts()), new ReleaseMetadata("check", "", timeMillis, ReleaseMetadata.ANY_BASE), clearance);
    }
}
