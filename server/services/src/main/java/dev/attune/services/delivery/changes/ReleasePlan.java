package dev.attune.services.delivery.changes;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.access.Verb;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeFlow;
import dev.attune.config.change.ChangeState;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.auth.departures.Releaser;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.delivery.rollouts.RolloutRequest;
import dev.attune.services.delivery.rollouts.RolloutRequestReader;
import dev.attune.services.files.FileRequests;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How and when a change is released. The plan is only written together with its change, so the revision of the change guards both.
 *
 * @param rollout the rollout that the author requested; null for none
 * @param atMillis the release time that the author requested, in epoch milliseconds; 0 for none
 * @param authorMayRelease whether the author had the permission to release the change
 * @param scheduled the rollout that replaces the requested one for the current schedule; null for none
 * @param reviewers the users whose review the author requested; null for none
 * @param intended whether the effect is intended
 * @param releasesOnApproval whether the last approval releases the change
 * @param releaser on whose permission the schedule or the last approval releases the change; null if that is not known
 */
record ReleasePlan(
        @Nullable StartRolloutRequest rollout,
        long atMillis,
        boolean authorMayRelease,
        @Nullable StartRolloutRequest scheduled,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> reviewers,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean intended,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean releasesOnApproval,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Releaser releaser) {
    static final ReleasePlan NONE = new ReleasePlan(null, 0, false, null, null, false, false, null);

    /** Leaves the strategy to the rollout policy. */
    static final StartRolloutRequest DEFAULT_ROLLOUT =
            new StartRolloutRequest(null, null, null, null, null, null, null, null, null, null);

    private static final List<Function<StartRolloutRequest, @Nullable Object>> CHOICES = List.of(
            StartRolloutRequest::strategy,
            StartRolloutRequest::stages,
            StartRolloutRequest::guards,
            StartRolloutRequest::tolerance,
            StartRolloutRequest::quorumPercent);

    static Bytes key(String environment, String id) {
        return SystemKeys.of("change-plan/" + environment + "/" + id);
    }

    Operation toWrite(String environment, String id) {
        Bytes key = key(environment, id);
        return isEmpty() ? Operation.Delete.of(key) : Operation.Put.of(key, Records.write(this));
    }

    boolean isEmpty() {
        return !isRequested() && scheduled == null && reviewers == null && !releasesOnApproval && releaser == null;
    }

    private boolean isRequested() {
        return rollout != null || atMillis > 0 || intended;
    }

    /** Extends the digest of a change's content, so that an approval also covers what the author requested. */
    String extendDigest(String content) {
        if (!isRequested()) return content;
        String how = rollout == null ? "" : Records.write(rollout).toUtf8();
        return Digests.sha256(Bytes.utf8(content + " " + atMillis + " " + how + (intended ? " intended" : "")));
    }

    /** Returns the plan with the rollout of a new schedule; null restores the requested rollout. */
    ReleasePlan withScheduled(@Nullable StartRolloutRequest given) {
        return new ReleasePlan(
                rollout, atMillis, authorMayRelease, given, reviewers, intended, releasesOnApproval, releaser);
    }

    ReleasePlan asIntended() {
        return new ReleasePlan(
                rollout, atMillis, authorMayRelease, scheduled, reviewers, true, releasesOnApproval, releaser);
    }

    ReleasePlan asReleasedOnApproval() {
        return new ReleasePlan(rollout, atMillis, authorMayRelease, scheduled, reviewers, intended, true, releaser);
    }

    ReleasePlan withReleaser(@Nullable Releaser next) {
        return new ReleasePlan(
                rollout, atMillis, authorMayRelease, scheduled, reviewers, intended, releasesOnApproval, next);
    }

    /** Returns why the change must wait for somebody else to release it, if its releaser has lost that permission. Blocks. */
    Optional<String> findLostPermission(KeyspaceClient store, String environment, Change change, long nowMillis) {
        if (releaser == null) return Optional.empty();
        List<Coordinate> files = change.edits().stream()
                .map(each -> change.file(environment, each))
                .toList();
        return ChangeService.isAllowed(
                        releaser.readPermissions(store, files, nowMillis), Verb.RELEASE, environment, change)
                ? Optional.empty()
                : Optional.of(
                        releaser.name() + " may no longer release this change, so it waits for somebody who may.");
    }

    /** Returns the rollout that the change would get without further instructions, or null for a plain release. */
    @Nullable StartRolloutRequest findRollout(Change change) {
        return change.dueMillis() > 0 && scheduled != null ? scheduled : rollout;
    }

    /** Returns the requested rollout, unless the caller's request chooses a strategy or one of its settings. */
    StartRolloutRequest resolve(StartRolloutRequest given) {
        return chooses(given) ? given : complete(given);
    }

    /** Returns whether the author has chosen how the change reaches the instances. */
    boolean hasStrategy() {
        return rollout != null && (chooses(rollout) || rollout.restart() != null);
    }

    /** Returns whether a request has a strategy, or a setting of it, that the requested rollout does not have. */
    boolean contradicts(StartRolloutRequest given) {
        StartRolloutRequest requested = Objects.requireNonNull(rollout);
        return Stream.concat(CHOICES.stream(), Stream.of(StartRolloutRequest::restart))
                .anyMatch(field ->
                        field.apply(given) != null && !Objects.equals(field.apply(given), field.apply(requested)));
    }

    private static boolean chooses(StartRolloutRequest request) {
        return CHOICES.stream().anyMatch(field -> field.apply(request) != null);
    }

    /** Returns the requested rollout with the message, the deadlines and the like of a caller's request. */
    StartRolloutRequest complete(StartRolloutRequest given) {
        if (rollout == null) return given;
        return new StartRolloutRequest(
                given.message() == null ? rollout.message() : given.message(),
                given.files(),
                rollout.strategy(),
                rollout.quorumPercent(),
                rollout.seconds() == null ? given.seconds() : rollout.seconds(),
                rollout.stages(),
                rollout.tolerance(),
                given.webhook() == null ? rollout.webhook() : given.webhook(),
                given.taken() == null ? rollout.taken() : given.taken(),
                rollout.guards(),
                given.restart() == null ? rollout.restart() : given.restart());
    }

    /** Validates the rollout of a change and applies its defaults. Fails with {@code INVALID_ARGUMENT}. */
    static RolloutRequest toRequest(Change change, StartRolloutRequest body) {
        if (body.files() != null) throw FileRequests.invalid("files: given (expected: none, the change has them)");
        String message = requireNonNullElse(body.message(), change.message());
        return new RolloutRequestReader(body).toRequest(message + ChangeSuffix.encode(change.id()));
    }

    /** Schedules a change that has just become approved for the requested time, or notes why it is not scheduled. */
    Change scheduleIfApproved(ChangeFlow flow, Change change, boolean callerMayRelease, long nowMillis) {
        if (atMillis == 0 || change.state() != ChangeState.APPROVED) return change;
        if (atMillis <= nowMillis)
            return flow.missed(change, "Not scheduled: the requested time passed before the change was approved.");
        if (authorMayRelease || callerMayRelease) return flow.schedule(change, atMillis);
        return flow.missed(
                change, "Not scheduled: somebody with the release permission must confirm the requested time.");
    }
}
