package dev.attune.services.pipeline;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.CallerNames;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.outcomes.ReleaseOutcome;
import dev.attune.services.outcomes.ReleaseOutcomes;
import dev.attune.services.outcomes.RolloutIndexCache;
import dev.attune.services.pipeline.Plan.Direction;
import java.util.Objects;
import java.util.Optional;

/** Determines from the history of a file how far a rollback goes back. Thread-safe; blocks. */
final class RollbackHistory {
    private final KeyspaceClient store;
    private final RolloutIndexCache rollouts;

    RollbackHistory(KeyspaceClient store, RolloutIndexCache rollouts) {
        this.store = store;
        this.rollouts = rollouts;
    }

    /** Returns {@code FORWARD} for a release that was never current. */
    Direction findDirection(FileSnapshot snapshot, StoredRelease target, Clearance clearance, String who) {
        Pointer pointer = snapshot.pointer().orElseThrow();
        Optional<StoredRelease> last = findRelease(snapshot, pointer.isDeleted() ? pointer.latest() : pointer.stable());
        // A change has recorded what it replaced, which spares a search of all rollouts for each of its files.
        if (clearance == Clearance.UNDO
                && (!pointer.isDeleted() || target.release().number() == pointer.latest()))
            return classifyUndo(snapshot, who);
        if (!pointer.isDeleted()
                && last.filter(each -> hasSameValues(each, target)).isPresent()) return Direction.UNDO;
        boolean undo = last.flatMap(each -> findRelease(snapshot, findPrevious(snapshot, each)))
                .filter(previous -> hasSameValues(previous, target))
                .isPresent();
        if (undo) return classifyUndo(snapshot, who);
        return wasCurrent(snapshot, target) ? Direction.FURTHER_BACK : Direction.FORWARD;
    }

    /** Returns the direction of an edit that undoes the last release or deletion. */
    static Direction classifyUndo(FileSnapshot snapshot, String who) {
        Optional<String> decider = snapshot.current() == 0
                ? EmergencyValues.findDeleter(snapshot)
                : findRelease(snapshot, snapshot.current())
                        .filter(last -> last.emergency() || last.release().kind() == ReleaseKind.ROLLBACK)
                        .map(last -> last.release().author());
        return decider.filter(each -> !CallerNames.isSame(each, who)).isPresent() ? Direction.OVERRULE : Direction.UNDO;
    }

    boolean wasCurrent(FileSnapshot snapshot, StoredRelease release) {
        return findOutcome(snapshot, release).wasCurrent();
    }

    /** Returns the release that was current before the last release or deletion; 0 for none. */
    private long findPrevious(FileSnapshot snapshot, StoredRelease last) {
        ReleaseOutcome outcome = findOutcome(snapshot, last);
        if (snapshot.current() > 0) return outcome.replaced();
        return outcome.deletion() == null ? 0 : outcome.deletion().release();
    }

    private ReleaseOutcome findOutcome(FileSnapshot snapshot, StoredRelease release) {
        return Objects.requireNonNull(
                new ReleaseOutcomes(snapshot.file(), snapshot.pointer().orElseThrow())
                        .add(release)
                        .resolve(store, snapshot.view().level(), rollouts)
                        .get(release.release().number()));
    }

    private static Optional<StoredRelease> findRelease(FileSnapshot snapshot, long number) {
        return number == 0
                ? Optional.empty()
                : snapshot.view().get(FileKeys.release(snapshot.file(), number)).map(StoredRelease::decode);
    }

    private static boolean hasSameValues(StoredRelease one, StoredRelease other) {
        return one.release().sha256().equals(other.release().sha256())
                && one.bindings().equals(other.bindings())
                && one.declaredFormat() == other.declaredFormat();
    }
}
