package dev.attune.services.node.upgrade;

import dev.attune.config.record.Records;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.write.stops.StoppedWrite;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Converts the records in {@code stopped/} into {@link StoppedWrite}s. Below level 6, a stopped rollout stored the digests of its values there,
 * and f659d3f1 stored nothing else. Raising the level converted none, so data of level 6 can have them too.
 */
final class StoppedValuesStep implements MigrationStep {
    private static final Bytes FOLDER = SystemKeys.of("stopped/");

    static final KeyRange RECORDS = KeyRange.prefix(FOLDER);

    /** @param stops newest first */
    private record Stored(List<Stop> stops) {}

    /** @param release the release that the rollout delivered; 0 for a deletion */
    private record Stop(long rollout, long release, String reason) {}

    @Override
    public void run(Migration migration) {
        Operation.Range keys = Operation.Range.of(RECORDS).withView(Operation.View.KEYS_ONLY);
        for (KeyValue each :
                migration.store().found(keys, ReadLevel.LINEARIZABLE).keyValues()) {
            boolean done = false;
            while (!done) done = convert(migration, each.key());
        }
    }

    /** Returns false if another node has changed the record meanwhile. */
    private static boolean convert(Migration migration, Bytes key) {
        KeyspaceClient store = migration.store();
        KeyValue stored = store.one(key, ReadLevel.LINEARIZABLE).orElse(null);
        if (stored == null) return true;
        String[] path = key.toUtf8().substring(FOLDER.size()).split("/", 4);
        Coordinate file = new Coordinate(path[0], path[1], path[2], path[3]);
        Set<Long> recorded = listStoppedReleases(store, file);
        List<Operation> writes = new ArrayList<>(List.of(Operation.Delete.of(key)));
        for (Stop stop : Records.read(stored.value(), Stored.class).stops) {
            if (!recorded.add(stop.release)) continue;
            long before = findBase(store, file, stop);
            if (before == stop.release) continue;
            if (isPruned(store, file, before) || isPruned(store, file, stop.release))
                migration.report(describePruned(file, stop));
            writes.add(StoppedWrite.ofRollout(new FileMove(file, before, stop.release), stop.rollout, stop.reason)
                    .store());
        }
        return store.runWithoutListLimit(
                        new Operation.Txn(List.of(Compare.modRevisionIs(key, stored.modRevision())), writes, List.of()))
                .succeeded();
    }

    /** Returns the releases of the stopped rollouts that have both records, as since 83e399b9. */
    private static Set<Long> listStoppedReleases(KeyspaceClient store, Coordinate file) {
        Set<Long> releases = new HashSet<>();
        for (KeyValue each : store.range(StoppedWrite.of(file), ReadLevel.STALE)) {
            StoppedWrite write = Records.read(each.value(), StoppedWrite.class);
            if (write.kind() == StoppedWrite.Kind.ROLLOUT || write.kind() == StoppedWrite.Kind.OVERRIDDEN)
                releases.add(write.after());
        }
        return releases;
    }

    /** Returns the release without the stopped edit. */
    private static long findBase(KeyspaceClient store, Coordinate file, Stop stop) {
        Optional<FileMove> planned =
                store.one(RolloutKeys.record(file.environment(), stop.rollout), ReadLevel.STALE).stream()
                        .flatMap(stored -> RolloutRecordCodec.decodeRecord(stored.value()).plan().files().stream())
                        .filter(move -> move.file().equals(file) && move.after() == stop.release)
                        .findFirst();
        if (planned.isPresent()) return planned.get().before();
        // A deletion is the same edit, whatever the file contained.
        if (stop.release == 0)
            return store.one(FileKeys.pointer(file), ReadLevel.STALE)
                    .map(stored -> Pointer.decode(stored).latest())
                    .orElse(0L);
        // The rollout was pruned, or it ended with a copy that contains the writes merged into it.
        return store.one(FileKeys.release(file, stop.release), ReadLevel.STALE)
                .map(stored -> StoredRelease.decode(stored).release().parent())
                .orElse(stop.release - 1);
    }

    private static boolean isPruned(KeyspaceClient store, Coordinate file, long release) {
        return release > 0
                && store.one(FileKeys.release(file, release), ReadLevel.STALE).isEmpty();
    }

    private static UpgradeNote describePruned(Coordinate file, Stop stop) {
        return new UpgradeNote(
                ProblemScope.ofApplication(file.environment(), file.application()),
                "stopped edit " + file,
                "Rollout " + stop.rollout + " of " + file
                        + " was stopped, and its edit is unknown because a release was pruned. So apply and promote refuse any change of this file.",
                "Make sure that the source no longer has that edit. Then run apply or promote once with --undo-rollback "
                        + file.file() + ".");
    }
}
