package dev.attune.workflows.retries;

import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.changes.UndoResponse;
import dev.attune.api.files.PublishResponse;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.RolloutResponse;
import dev.attune.api.rollouts.WriteCourse;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyValue;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.concurrent.WaitingWrites;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.RequestMarker;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.changes.ChangeJson;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.rollouts.RolloutJson;
import dev.attune.services.delivery.rollouts.RolloutService;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.read.FileJson;
import dev.attune.services.files.read.FileRoutes;
import dev.attune.services.write.record.DeliveryStatus;
import java.time.Duration;
import java.util.Optional;

/** Builds the response to a retry from the record of its write, in the form that the route declares. Thread-safe; blocks. */
public final class RetryResponder {
    private static final long POLL_MILLIS = 100;

    private final KeyspaceClient store;
    private final RolloutIndexCache rolloutIndex;
    private final ChangeService changes;
    private final RolloutService rollouts;
    private final WaitingWrites waiting = new WaitingWrites();

    public RetryResponder(
            KeyspaceClient store, RolloutIndexCache rolloutIndex, ChangeService changes, RolloutService rollouts) {
        this.store = store;
        this.rolloutIndex = rolloutIndex;
        this.changes = changes;
        this.rollouts = rollouts;
    }

    /** Fails as the write has failed, or with {@code ALREADY_APPLIED} if the route's body needs more than the record has. */
    Reply respond(Request request, KeyValue stored) {
        RequestMarker marker = RequestMarker.decode(stored);
        long number = stored.createRevision();
        if (!marker.matches(request))
            throw FileRequests.invalid("Attune-Request-Id: already used for write " + number
                    + ", whose request was different (expected: a new id for each request)");
        String environment = request.path("env");
        RetriedWrite write;
        try {
            write = waiting.run(false, () -> await(number, marker));
        } catch (AttuneException e) {
            // Other codes would say that nothing was applied.
            throw new AttuneException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "The request was stored as write " + number + ", whose outcome is unknown (" + e.getMessage()
                            + "). Run: attune history " + environment + " --write " + number);
        }
        String failure = write.failure();
        if (failure != null) throw new AttuneException(ErrorCode.FAILED_PRECONDITION, failure);
        Optional<Reply> reply = tryBuilding(request, write);
        if (reply.isPresent()) return addHeaders(request, write, reply.get());
        if (write.isOpen()) throw DeliveryStatus.toUnknownOutcome(toRolloutId(write), "its rollout has not ended yet");
        throw new AttuneException(
                ErrorCode.ALREADY_APPLIED,
                "The request was already applied, as write " + number + ". Run: attune history " + environment
                        + " --write " + number);
    }

    /** The writer's node ends an open write within seconds. If it has failed, the leader hands the write over to a rollout. */
    private RetriedWrite await(long number, RequestMarker marker) {
        long endNanos = System.nanoTime()
                + Duration.ofMillis(WriteTimeouts.RESPONSE_MILLIS).toNanos();
        do {
            Optional<RetriedWrite> write = new Transactions(store)
                    .run(view -> RetriedWrite.read(view, rolloutIndex, number, marker.auditRecord()));
            if (write.isPresent()) return write.get();
            Futures.sleep(POLL_MILLIS);
        } while (System.nanoTime() - endNanos < 0);
        throw new AttuneException(ErrorCode.OUTCOME_UNKNOWN, "its instances have not reported yet");
    }

    private Optional<Reply> tryBuilding(Request request, RetriedWrite write) {
        try {
            return build(request, write);
        } catch (AttuneException e) {
            // The outcome is known, also if the change or the rollout cannot be read any more.
            return Optional.empty();
        }
    }

    private Optional<Reply> build(Request request, RetriedWrite write) {
        if (request.route().path().startsWith(FileRequests.FILE)) {
            Coordinate file = FileRequests.coordinate(request);
            return RetriedWrite.listEdits(write.record()).stream()
                    .filter(each -> each.file().equals(file))
                    .findFirst()
                    .flatMap(edit -> buildForFile(request, write, edit));
        }
        int status = write.isOpen() && declares(request, ApiHeader.ROLLOUT) ? 202 : 200;
        if (returns(request, ChangeInfo.class)) return Optional.of(Reply.json(status, readChange(request, write)));
        if (returns(request, UndoResponse.class)) {
            ChangeInfo change = write.record().change().isEmpty() ? null : readChange(request, write);
            return Optional.of(Reply.json(status, new UndoResponse(change, null)));
        }
        if (returns(request, RolloutInfo.class)) return Optional.of(Reply.json(201, readRollout(request, write)));
        if (!returns(request, RolloutResponse.class)) return Optional.empty();
        return Optional.of(Reply.json(
                201,
                new RolloutResponse(
                        readRollout(request, write),
                        write.number(),
                        WriteCourse.NONE,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null)));
    }

    private Optional<Reply> buildForFile(Request request, RetriedWrite write, WriteRecord.Edit edit) {
        if (!returns(request, PublishResponse.class) || edit.action() == WriteRecord.Action.CANARY_CHANGE)
            return Optional.of(Reply.empty(write.isOpen() ? 202 : 204));
        return store.one(FileKeys.release(edit.file(), edit.after()), ReadLevel.atLeast(write.number()))
                .map(stored -> {
                    Release release = StoredRelease.decode(stored).release();
                    boolean created = release.revision() == write.number();
                    int status = created ? 201 : 200;
                    return Reply.json(
                                    write.isOpen() ? 202 : status,
                                    new PublishResponse(FileJson.release(release), created, null, null, null))
                            .header("ETag", FileRoutes.etag(release));
                });
    }

    private ChangeInfo readChange(Request request, RetriedWrite write) {
        WriteRecord record = write.record();
        return ChangeJson.of(changes.get(request.principal(), record.environment(), record.change()));
    }

    private RolloutInfo readRollout(Request request, RetriedWrite write) {
        WriteRecord record = write.record();
        return RolloutJson.record(rollouts.get(request.principal(), record.environment(), record.rollout())
                .record());
    }

    private static Reply addHeaders(Request request, RetriedWrite write, Reply reply) {
        if (!request.hasStoredWrite()) {
            RequestWarnings.discardSince(0);
            RequestWarnings.addWrite(write.number());
        }
        Reply described = declares(request, ApiHeader.REVISION) ? reply.revision(write.number()) : reply;
        if (!declares(request, ApiHeader.ROLLOUT)) return described;
        if (write.isOpen())
            return described.header(
                    ApiHeader.ROLLOUT.fieldName(), toRolloutId(write).toString());
        RequestWarnings.addDeliveryNote(write.result().reason());
        return new DeliveryStatus(null, write.result().delivery(), null, write.number()).addTo(described);
    }

    private static RolloutId toRolloutId(RetriedWrite write) {
        return new RolloutId(write.record().environment(), write.result().rollout());
    }

    private static boolean declares(Request request, ApiHeader header) {
        return request.route().contract().headers().contains(header);
    }

    private static boolean returns(Request request, Class<? extends Record> type) {
        return request.route().contract().responses().stream()
                .anyMatch(each -> each.content() != null && each.content().type() == type);
    }
}
