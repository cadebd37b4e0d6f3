package dev.attune.services.write.undo;

import dev.attune.config.layers.KeySet;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.CallerNames;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.outcomes.ReleaseOutcome;
import dev.attune.services.files.outcomes.ReleaseOutcomes;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Determines from the history of a file how far a rollback goes back. Thread-safe; blocks. */
public final class RollbackHistory {
    private static final int TUNING_STEPS_MAX = 1_000;

    private final KeyspaceClient store;
    private final RolloutIndexCache rollouts;
    private final Function<FileSnapshot, Optional<String>> deleters;

    /** @param deleters returns who has deleted a file in an emergency or a rollback */
    public RollbackHistory(
            KeyspaceClient store, RolloutIndexCache rollouts, Function<FileSnapshot, Optional<String>> deleters) {
        this.store = store;
        this.rollouts = rollouts;
        this.deleters = deleters;
    }

    /** Returns {@code FORWARD} for a release that was never current. */
    public Direction findDirection(FileSnapshot snapshot, StoredRelease target, RollbackIntent intent, String who) {
        Pointer pointer = snapshot.pointer().orElseThrow();
        if (intent instanceof RollbackIntent.Undo undo) {
            if (undo.release() == target.release().number()) return Direction.UNDO;
            if (undo.release() > 0 && undo.release() == snapshot.current()) return classifyUndo(snapshot, who);
            if (undo.release() > 0)
                return isLastWrite(snapshot, target, undo.release())
                        ? classify(findLastWrite(snapshot), who)
                        : Direction.FURTHER_BACK;
            if (target.release().number() == pointer.latest()) return classifyUndo(snapshot, who);
        }
        Optional<StoredRelease> last = snapshot.findRelease(pointer.isDeleted() ? pointer.latest() : pointer.stable());
        if (!pointer.isDeleted()
                && last.filter(each -> hasSameValues(each, target)).isPresent()) return Direction.UNDO;
        boolean undo = last.flatMap(each -> snapshot.findRelease(findPrevious(snapshot, each)))
                .filter(previous -> hasSameValues(previous, target))
                .isPresent();
        if (undo) return classifyUndo(snapshot, who);
        return wasCurrent(snapshot, target) ? Direction.FURTHER_BACK : Direction.FORWARD;
    }

    /** A rollout into which other writes were merged makes a copy current. Its undo still restores the values before the last step. */
    private boolean isLastWrite(FileSnapshot snapshot, StoredRelease before, long after) {
        StoredRelease last = findLastWrite(snapshot);
        if (after == last.release().number()) return true;
        StoredRelease written = snapshot.readRelease(after);
        KeySet keys = snapshot.compare(before, written);
        if (snapshot.compare(written, last).overlaps(keys)) return false;
        return snapshot.findRelease(findPrevious(snapshot, last))
                .filter(previous -> snapshot.compare(previous, last).equals(keys)
                        && !snapshot.compare(previous, before).overlaps(keys))
                .isPresent();
    }

    /** Returns the current release, or the one before the tuning steps that have led to it. */
    public static StoredRelease findLastWrite(FileSnapshot snapshot) {
        StoredRelease last = snapshot.readRelease(snapshot.current());
        for (int step = 0; step < TUNING_STEPS_MAX && last.release().kind() == ReleaseKind.TUNING; step++) {
            StoredRelease parent = snapshot.findRelease(last.release().parent()).orElse(null);
            if (parent == null) break;
            last = parent;
        }
        return last;
    }

    /** Returns the direction of an edit that undoes the creation of a file. */
    public Direction classifyDeletion(FileSnapshot snapshot, String who) {
        boolean editedSince = snapshot.findRelease(snapshot.current())
                .filter(current -> findPrevious(snapshot, current) > 0)
                .isPresent();
        return editedSince ? Direction.FURTHER_BACK : classifyUndo(snapshot, who);
    }

    /** Returns the direction of an edit that undoes the last release or deletion. */
    private Direction classifyUndo(FileSnapshot snapshot, String who) {
        if (snapshot.current() > 0) return classify(snapshot.readRelease(snapshot.current()), who);
        return deleters.apply(snapshot)
                        .filter(each -> !CallerNames.isSame(each, who))
                        .isPresent()
                ? Direction.OVERRULE
                : Direction.UNDO;
    }

    private static Direction classify(StoredRelease undone, String who) {
        boolean decision = undone.emergency() || undone.release().kind() == ReleaseKind.ROLLBACK;
        return decision && !CallerNames.isSame(undone.release().author(), who) ? Direction.OVERRULE : Direction.UNDO;
    }

    public boolean wasCurrent(FileSnapshot snapshot, StoredRelease release) {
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

    static boolean hasSameValues(StoredRelease one, StoredRelease other) {
        return one.release().sha256().equals(other.release().sha256())
                && one.bindings().equals(other.bindings())
                && one.compareTuning(other).isEmpty()
                && one.declaredFormat() == other.declaredFormat();
    }
}
