package dev.attune.services.files.retention;

import dev.attune.api.files.PurgeResponse;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeState;
import dev.attune.config.format.Document;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.outcomes.ReleaseOutcome;
import dev.attune.services.files.outcomes.ReleaseOutcomes;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Deletes one release that no instance gets, and its copy in the changes that released it. Thread-safe. */
final class ReleasePurge {
    private static final int PAGE_RELEASES = 100;

    private final KeyspaceClient reads;
    private final Audit audit;
    private final RolloutIndexCache rollouts;

    ReleasePurge(KeyspaceClient reads, Audit audit, RolloutIndexCache rollouts) {
        this.reads = reads;
        this.rollouts = rollouts;
        this.audit = audit;
    }

    PurgeResponse run(String who, Coordinate file, long number, String reason) {
        Bytes key = FileKeys.release(file, number);
        List<Long> sameContent = new ArrayList<>();
        List<KeyValue> found = reads.keys(List.of(FileKeys.pointer(file), key), ReadLevel.LINEARIZABLE);
        KeyValue pointer = found.get(0);
        KeyValue release = found.get(1);
        if (pointer == null || release == null)
            throw new AttuneException(ErrorCode.NOT_FOUND, "There is no release " + number + " of " + file + ".");
        requireUnused(file, Pointer.decode(pointer), number);
        StoredRelease stored = StoredRelease.decode(release);
        requireNotQueued(file, Pointer.decode(pointer), stored);
        findEqualReleases(file, Pointer.decode(pointer), stored.release(), sameContent);
        List<Operation> writes = findCopies(file, Pointer.decode(pointer), stored.release());
        writes.add(Operation.Delete.of(key));
        writes.add(audit.record(who, "release.purge", file + " release " + number, reason));
        Compare unchanged = Compare.modRevisionIs(pointer.key(), pointer.modRevision());
        KeyspaceClient.Done done = reads.run(new Operation.Txn(List.of(unchanged), writes, List.of()));
        if (done.succeeded()) return new PurgeResponse(done.revision(), sameContent);
        throw new AttuneException(ErrorCode.CONFLICT, file + " was modified concurrently. Try again.");
    }

    private static void requireUnused(Coordinate file, Pointer pointer, long number) {
        // A rollout may need any release that it could roll back to.
        FilePlanner.requireFree(file, pointer);
        if (pointer.served().contains(number))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Instances get release " + number + " of " + file
                            + " (expected: release another content, or drop its canary rule, first)");
    }

    /** A queued rollout has written its release but does not hold the file yet. */
    private void requireNotQueued(Coordinate file, Pointer pointer, StoredRelease stored) {
        Map<Long, ReleaseOutcome> outcomes =
                new ReleaseOutcomes(file, pointer).add(stored).resolve(reads, ReadLevel.LINEARIZABLE, rollouts);
        if (outcomes.values().stream().anyMatch(each -> each.state() == ReleaseOutcome.State.PENDING))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "A queued rollout has this release (expected: stop the rollout first)");
    }

    /** Returns deletions of the contents of finished changes that are equal, or show a current secret. An open change still needs its content. */
    private List<Operation> findCopies(Coordinate file, Pointer pointer, Release release) {
        List<Operation> deletes = new ArrayList<>();
        List<Bytes> candidates = new ArrayList<>();
        reads.each(Change.all(file.environment()), Integer.MAX_VALUE, ReadLevel.LINEARIZABLE, each -> {
            Change change = Change.decode(each.value());
            if (change.state() != ChangeState.RELEASED && change.state() != ChangeState.REJECTED) return;
            for (int i = 0; i < change.edits().size(); i++) {
                if (!change.file(file.environment(), change.edits().get(i)).equals(file)) continue;
                // The content of a change differs from its release if it was merged with another release.
                boolean madeRelease =
                        i < change.results().size() && change.results().get(i).after() == release.number();
                Bytes key = Change.textKey(file.environment(), change.id(), i);
                if (madeRelease) deletes.add(Operation.Delete.of(key));
                else candidates.add(key);
            }
        });
        Optional<Document> secret = new ExposureScanner(reads).readIfSecret(file, pointer);
        for (Bytes key : candidates) {
            Optional<KeyValue> copy = reads.one(key, ReadLevel.STALE);
            copy.filter(stored -> stored.value().equals(release.text())
                            || secret.filter(current -> !ExposureScanner.findPlaintext(current, stored.value())
                                            .isEmpty())
                                    .isPresent())
                    .ifPresent(stored -> deletes.add(Operation.Delete.of(key)));
        }
        return deletes;
    }

    /** Collects the other releases with this content, such as rollbacks to it. */
    private void findEqualReleases(Coordinate file, Pointer pointer, Release purged, List<Long> found) {

        for (long from = 1; from <= pointer.latest(); from += PAGE_RELEASES) {
            var page = FileKeys.releases(file, from, from + PAGE_RELEASES);
            reads.each(page, PAGE_RELEASES, ReadLevel.STALE, each -> {
                Release other = StoredRelease.decode(each).release();
                if (other.number() != purged.number() && other.sha256().equals(purged.sha256()))
                    found.add(other.number());
            });
        }
    }
}
