package dev.attune.services.write.plan;

import dev.attune.config.format.Document;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.StoredPointers;
import dev.attune.services.files.tuned.TuningEffect;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.undo.RollbackSecrets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An edit with the stored state of its file and the content that it leads to.
 *
 * @param content null if the edit deletes the file or changes only a canary rule
 * @param storesFormat whether the edit declares another format, which its transaction stores
 * @param restored the content of a rollback with the values of its references; null for any other edit
 */
public record ResolvedEdit(
        FileEdit edit,
        FileSnapshot snapshot,
        @Nullable NextContent content,
        boolean storesFormat,
        TuningEffect tuning,
        @Nullable StoredRelease restored) {
    ResolvedEdit(FileEdit edit, FileSnapshot snapshot, @Nullable NextContent content) {
        this(edit, snapshot, content, false, TuningEffect.NONE, null);
    }

    ResolvedEdit withTuning(TuningEffect other) {
        return new ResolvedEdit(edit, snapshot, content, storesFormat, other, restored);
    }

    public Coordinate file() {
        return edit.file();
    }

    /** Returns the content unless an earlier release already has it. */
    public Optional<NextContent> newContent() {
        return edit instanceof FileEdit.RollBack ? Optional.empty() : Optional.ofNullable(content);
    }

    public @Nullable Bytes bytes() {
        return content == null ? null : content.bytes();
    }

    public KeySet findWrittenKeys() {
        if (content == null || snapshot.current() == 0) return KeySet.WHOLE_FILE;
        return KeySet.between(snapshot.parse(snapshot.readRelease(snapshot.current())), content.parse())
                .union(edit.namedKeys());
    }

    public Optional<String> describeRestoredSecrets() {
        return restored == null ? Optional.empty() : RollbackSecrets.describe(snapshot, restored);
    }

    /** Returns the release of a rollout that this edit stops. The snapshot lacks its lock, but the store still has it. */
    public Optional<Long> findStoppedRelease() {
        return snapshot.pointer()
                .flatMap(planned -> StoredPointers.read(snapshot.view(), file()).locks().stream()
                        .filter(lock ->
                                planned.findLock(lock.rollout()).isEmpty() && lock.release() != planned.stable())
                        .map(RolloutLock::release)
                        .findFirst());
    }

    /** Returns whether each key that the edit changes gets its value of an earlier release. A change request can only claim that. */
    public boolean onlyRestores(StoredRelease earlier) {
        if (!(edit instanceof FileEdit.PutEncrypted) || content == null) return true;
        Document next = content.parse();
        KeySet changed = snapshot.current() == 0
                ? KeySet.WHOLE_FILE
                : KeySet.between(snapshot.parse(snapshot.readRelease(snapshot.current())), next);
        return !changed.overlaps(KeySet.between(snapshot.parse(earlier), next));
    }
}
