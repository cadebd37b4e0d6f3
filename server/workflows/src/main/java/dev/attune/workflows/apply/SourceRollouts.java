package dev.attune.workflows.apply;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.CallerDeadline;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.rollouts.RolloutOperations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The running rollouts of an environment, as one request of a source or a promotion sees them. Not thread-safe; blocks. */
public final class SourceRollouts {
    private static final long WAIT_MILLIS = 5_000;

    private final KeyspaceClient store;
    private final RolloutOperations operations;
    private final String environment;
    private final Set<String> ownChanges;
    private final Map<Long, RolloutRecord> running = new HashMap<>();
    private final Map<Coordinate, Map<Long, FileMove>> moves = new HashMap<>();
    private final Set<Long> obsolete = new TreeSet<>();
    private boolean loaded;

    /** @param trackedChanges the prefix of the keys that end with the IDs of the source's changes */
    public SourceRollouts(
            KeyspaceClient store, RolloutOperations operations, String environment, Bytes trackedChanges) {
        this.store = store;
        this.operations = operations;
        this.environment = environment;
        this.ownChanges = store.range(KeyRange.prefix(trackedChanges), ReadLevel.LINEARIZABLE).stream()
                .map(each -> each.key().toUtf8())
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .collect(Collectors.toSet());
        if (!ownChanges.isEmpty()) load();
    }

    /** Reads the rollouts once. They can be large, so a source without changes reads them only when it meets a locked file. */
    void load() {
        if (loaded) return;
        loaded = true;
        for (RolloutRecord each : operations.list(environment).records()) {
            if (each.phase().isEnd() || !each.kind().changesFiles()) continue;
            running.put(each.number(), each);
            for (FileMove move : each.plan().files())
                moves.computeIfAbsent(move.file(), file -> new TreeMap<>()).put(each.number(), move);
        }
    }

    /** Returns whether a running rollout delivers a change of the source. */
    public boolean isOwn(long number) {
        RolloutRecord record = running.get(number);
        return record != null && ownChanges.contains(record.plan().change());
    }

    /** Returns the source's changes of a file that are rolling out. */
    List<String> listOwnChanges(Coordinate file) {
        return moves.getOrDefault(file, Map.of()).keySet().stream()
                .filter(this::isOwn)
                .map(number ->
                        Objects.requireNonNull(running.get(number)).plan().change())
                .toList();
    }

    /** Returns the files of the source's own rollouts. */
    public Set<Coordinate> listOwnFiles() {
        return moves.entrySet().stream()
                .filter(each -> each.getValue().keySet().stream().anyMatch(this::isOwn))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the rollouts of a file, except those that are being rolled back. */
    public List<FileRollout> find(Coordinate file) {
        List<FileRollout> found = new ArrayList<>();
        moves.getOrDefault(file, Map.of()).forEach((number, planned) -> {
            Phase phase = phaseOf(number);
            if (phase.isUndo()) return;
            // The releases of the lock include the writes that were merged since.
            FileMove move = store.one(FileKeys.pointer(file), ReadLevel.STALE)
                    .flatMap(stored -> Pointer.decode(stored).findLock(number))
                    .map(lock -> new FileMove(file, lock.former(), lock.release()))
                    .orElse(planned);
            found.add(new FileRollout(
                    number, phase, file, readRelease(file, move.before()), readRelease(file, move.after())));
        });
        return found;
    }

    private Phase phaseOf(long number) {
        return Objects.requireNonNull(running.get(number)).phase();
    }

    private @Nullable StoredRelease readRelease(Coordinate file, long number) {
        return number == 0
                ? null
                : store.one(FileKeys.release(file, number), ReadLevel.STALE)
                        .map(StoredRelease::decode)
                        .orElse(null);
    }

    /** Notes that the source has other values than one of its own rollouts. */
    public void markObsolete(long number) {
        obsolete.add(number);
    }

    public List<Long> listObsolete() {
        return List.copyOf(obsolete);
    }

    /** Returns the rollouts of a file that are obsolete or being rolled back. A plan counts on their end. */
    Set<Long> findEnding(Coordinate file) {
        return moves.getOrDefault(file, Map.of()).keySet().stream()
                .filter(number -> obsolete.contains(number) || phaseOf(number).isUndo())
                .collect(Collectors.toSet());
    }

    /** Aborts one of the source's own rollouts, which takes the permission of an abort. Does nothing if it is ending already. */
    public void stop(Principal caller, long number) {
        load();
        RolloutRecord record = running.get(number);
        if (record == null || record.phase().isUndo()) return;
        record.plan().files().forEach(each -> caller.require(each.file(), Verb.RELEASE));
        if (!isOwn(number))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION, "This source did not start rollout " + number + ".");
        try {
            operations.command(
                    environment,
                    number,
                    new RolloutControl(
                            RolloutControl.Kind.ABORT,
                            caller.name(),
                            "its source has other values now",
                            StopCause.SOURCE));
        } catch (AttuneException e) {
            // The rollout has ended meanwhile, or is rolling back.
            if (e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
        }
    }

    /** Waits a few seconds for the end of a rollout that is being rolled back, and returns whether it has ended. */
    public boolean awaitEnd(long number) {
        if (!running.containsKey(number)) return true;
        long step = operations.get(environment, number).record().step();
        Futures.await(operations.awaitStep(environment, number, step, CallerDeadline.limit(WAIT_MILLIS)));
        return operations.get(environment, number).record().phase().isEnd();
    }
}
