package dev.attune.services.write.undo;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.outcomes.ErasedName;
import dev.attune.services.files.tuned.DeclaredValues;
import java.util.List;

/** Selects the files of a write in which there is still something to undo. Blocks. */
public record RemainingMoves(StoreView view, FileSnapshot.SettingsCache cache, DeclaredValues declared) {
    /** Leaves out the files that are back already, or erased. If all are, it keeps them, so that their undo fails with that reason. */
    public List<FileMove> select(List<FileMove> write) {
        List<FileMove> left = write.size() == 1
                ? write
                : write.stream().filter(each -> !isDone(each)).toList();
        return (left.isEmpty() ? write : left)
                .stream().map(this::rebaseCreation).toList();
    }

    private boolean isDone(FileMove move) {
        if (ErasedName.covers(view, move.file(), Math.max(1, Math.max(move.before(), move.after())))) return true;
        FileSnapshot file = FileSnapshot.read(view, cache, move.file());
        if (file.current() == move.after()) return false;
        if (move.before() == 0) return file.current() == 0;
        if (move.after() == 0) return hasValuesOf(file, move.before());
        try {
            return Restoration.undo(
                            file,
                            file.readRelease(move.before()),
                            file.readRelease(move.after()),
                            declared.of(file),
                            false)
                    .isEmpty();
        } catch (AttuneException e) {
            // The undo reports a conflict or a pruned release.
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            return false;
        }
    }

    /** A new file can be deleted once its later writes are undone. */
    private FileMove rebaseCreation(FileMove move) {
        if (move.before() != 0) return move;
        FileSnapshot file = FileSnapshot.read(view, cache, move.file());
        return file.current() != move.after() && hasValuesOf(file, move.after())
                ? new FileMove(move.file(), 0, file.current())
                : move;
    }

    private static boolean hasValuesOf(FileSnapshot file, long release) {
        return file.findRelease(release)
                .flatMap(then ->
                        file.findRelease(file.current()).filter(now -> RollbackHistory.hasSameValues(then, now)))
                .isPresent();
    }
}
