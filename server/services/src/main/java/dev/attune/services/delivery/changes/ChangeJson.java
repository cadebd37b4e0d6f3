package dev.attune.services.delivery.changes;

import static dev.attune.api.ApiValues.emptyToNull;
import static dev.attune.api.ApiValues.orEmpty;
import static dev.attune.api.ApiValues.time;
import static dev.attune.api.ApiValues.timeOrNull;
import static java.util.Objects.requireNonNullElse;

import dev.attune.api.changes.ChangeComment;
import dev.attune.api.changes.ChangeDetails;
import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.changes.RollbackPlan;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.config.change.CanaryEdit;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeFlow;
import dev.attune.config.release.Reversal;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.Names;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.CanaryRuleReader;
import dev.attune.services.files.FileRequests;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts changes to and from their API types. */
public final class ChangeJson {
    private static final int REVIEWERS_MAX = 20;
    private static final int NAME_LENGTH_MAX = 256;

    private ChangeJson() {}

    /** Converts a change without its file contents. */
    public static ChangeInfo of(Change change) {
        return of(change, false);
    }

    /** @param outdated whether the change conflicts with a newer release */
    public static ChangeInfo of(Change change, boolean outdated) {
        return of(change, outdated, null);
    }

    /** @param undoneBy null unless a rollback has undone the change */
    static ChangeInfo of(Change change, boolean outdated, @Nullable String undoneBy) {
        return toInfo(change, List.of(), null, outdated, undoneBy);
    }

    static ChangeDetails toDetails(
            StoredChanges.StoredChange held,
            List<Bytes> contents,
            List<ChangeComment> comments,
            List<Coordinate> conflicts,
            RollbackPlan.@Nullable File canaryDiff,
            @Nullable String undoneBy,
            boolean callerIsCoauthor) {
        Change change = held.change();
        ReleasePlan plan = held.plan();
        return new ChangeDetails(
                toInfo(change, contents, held.digest(contents), !conflicts.isEmpty(), undoneBy),
                maskWebhook(plan.rollout()),
                timeOrNull(plan.atMillis()),
                change.dueMillis() > 0 ? maskWebhook(plan.findRollout(change)) : null,
                plan.reviewers(),
                emptyToNull(comments),
                emptyToNull(conflicts.stream().map(Coordinate::toString).toList()),
                callerIsCoauthor ? true : null,
                canaryDiff == null
                        ? null
                        : new ChangeDetails.CanaryDiff(canaryDiff.keys(), canaryDiff.lines(), canaryDiff.omitted()),
                plan.intended() ? true : null,
                plan.releasesOnApproval() ? true : null,
                change.state().isOpen() ? held.rules().approvals() : null);
    }

    /** The path or the query of a webhook is often its only credential. */
    private static @Nullable StartRolloutRequest maskWebhook(@Nullable StartRolloutRequest rollout) {
        if (rollout == null || rollout.webhook() == null) return rollout;
        return rollout.withWebhook(rollout.webhook().replaceFirst("(?s)(//[^/?#]*+).+", "$1/" + MaskedSecrets.MASK));
    }

    /** Returns the rollout, the time and the reviewers of a request. Fails with {@code INVALID_ARGUMENT}. */
    static ReleasePlan readPlan(ChangeRequest request) {
        String at = request.releaseAt();
        try {
            return new ReleasePlan(
                    request.rollout(),
                    at == null ? 0 : Math.max(1, Instant.parse(at).toEpochMilli()),
                    false,
                    null,
                    readReviewers(orEmpty(request.reviewers())),
                    Boolean.TRUE.equals(request.intended()),
                    false,
                    null);
        } catch (DateTimeException | ArithmeticException e) {
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "releaseAt: not a time (expected: as in 2026-12-24T18:00:00Z)", e);
        }
    }

    private static @Nullable List<String> readReviewers(List<String> names) {
        if (names.size() > REVIEWERS_MAX)
            throw FileRequests.invalid("reviewers: " + names.size() + " (expected: <= " + REVIEWERS_MAX + ")");
        for (String name : names)
            if (orEmpty(name).isBlank()
                    || name.length() > NAME_LENGTH_MAX
                    || name.chars().anyMatch(Character::isISOControl))
                throw FileRequests.invalid("reviewers: malformed (expected: names of users or tokens)");
        return emptyToNull(names.stream().map(String::strip).distinct().toList());
    }

    private static ChangeInfo toInfo(
            Change change, List<Bytes> contents, @Nullable String digest, boolean outdated, @Nullable String undoneBy) {
        List<ChangeInfo.Edit> edits = new ArrayList<>();
        for (int i = 0; i < change.edits().size(); i++) {
            ChangeEdit edit = change.edits().get(i);
            edits.add(new ChangeInfo.Edit(
                    edit.application(),
                    edit.cluster(),
                    edit.file(),
                    edit.delete(),
                    edit.base(),
                    i < change.results().size() ? change.results().get(i).after() : null,
                    i < contents.size() && !edit.delete() ? TextFile.shown(contents.get(i)) : null,
                    emptyToNull(describeSettings(edit)),
                    edit.canary() == null ? null : edit.canary().name()));
        }
        return new ChangeInfo(
                change.id(),
                change.state().name(),
                change.author(),
                change.message(),
                time(change.createdMillis()),
                change.approvers(),
                timeOrNull(change.dueMillis()),
                undoneBy == null ? emptyToNull(change.note()) : "undone by " + undoneBy,
                edits,
                digest,
                outdated ? true : null,
                undoneBy,
                ChangeFlow.findFailure(change).orElse(null),
                ChangeFlow.wasClosed(change) ? true : null);
    }

    /** Returns the edits of a request. Fails with {@code INVALID_ARGUMENT}. */
    static List<ChangeService.Text> readEdits(ChangeRequest request) {
        return FileRequests.checked(() ->
                orEmpty(request.edits()).stream().map(ChangeJson::readEdit).toList());
    }

    private static ChangeService.Text readEdit(ChangeRequest.Edit body) {
        Bytes content = FileRequests.decodeContent(body.text(), body.base64());
        ChangeEdit edit = new ChangeEdit(
                body.application() == null ? Names.require("application", "") : body.application(),
                requireNonNullElse(body.cluster(), Coordinate.DEFAULT_CLUSTER),
                body.file() == null ? Names.require("file", "") : body.file(),
                content == null,
                requireNonNullElse(body.base(), 0L),
                null,
                body.canary() == null ? null : readCanary(body.canary()),
                // Only a content for all instances can be compared with the release that it claims to restore.
                Boolean.TRUE.equals(body.rollback()) && content != null && body.canary() == null,
                body.restores() == null ? null : Reversal.backTo(body.restores()),
                orEmpty(body.declares()));
        return new ChangeService.Text(
                edit, requireNonNullElse(content, Bytes.EMPTY), Set.of(), Boolean.TRUE.equals(body.plaintext()));
    }

    private static CanaryEdit readCanary(ChangeRequest.Canary body) {
        String name = orEmpty(body.name());
        return new CanaryEdit(name, body.rule() == null ? null : CanaryRuleReader.read(name, body.rule()), null);
    }

    private static List<String> describeSettings(ChangeEdit edit) {
        if (edit.canary() != null) return List.of(edit.canary().describe());
        return edit.settings() == null ? List.of() : edit.settings().describe();
    }
}
