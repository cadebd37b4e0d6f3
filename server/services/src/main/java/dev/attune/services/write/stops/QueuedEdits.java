package dev.attune.services.write.stops;

import dev.attune.config.format.Document;
import dev.attune.config.layers.InverseEdit;
import dev.attune.config.layers.KeyMerge;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.edits.FileEdit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The edit of a queued rollout: the keys in which its release differs from the one that was current when it was queued. */
public final class QueuedEdits {
    private QueuedEdits() {}

    /** Returns the edit on top of the current release. It replaces single values, and is merged into lists and texts. Fails with {@code CONFLICT}. */
    public static FileEdit rebase(FileSnapshot file, long base, long release) {
        if (release == 0) return new FileEdit.Delete(file.file(), file.current(), true);
        StoredRelease queued = file.readRelease(release);
        Bytes content = file.current() == base ? queued.release().text() : merge(file, base, queued);

        List<String> declares = file.findRelease(base)
                .map(each -> file.compare(each, queued).names())
                .orElse(List.of());
        StoppedEdits.requireNoneSince(file, queued, content, declares);
        return new FileEdit.PutEncrypted(file.file(), file.current(), content, null, Set.of(), null, declares);
    }

    private static Bytes merge(FileSnapshot file, long base, StoredRelease queued) {
        if (base == 0 || file.current() == 0)
            throw refuse(file.file()
                    + ": an earlier rollout has created or deleted it. Edit the current file, and release it again");
        StoredRelease earlier = file.readRelease(base);
        Document before = file.parse(earlier);
        Document wanted = file.parse(queued);
        Document now = file.parse(file.readRelease(file.current()));
        if (wanted.bytes().equals(now.bytes())) return now.bytes();
        KeySet keys = file.compare(earlier, queued);
        if (keys.isEmpty() && wanted.bytes().equals(before.bytes())) return now.bytes();
        KeySet shared = keys.intersect(KeySet.between(before, now))
                .intersect(KeySet.between(wanted, now))
                .retainLists(now);
        // For lines, undoing the step from the queued text to its base makes the queued edit.
        Optional<Document> merged = shared.isEmpty()
                ? KeyMerge.combine(before, now, wanted, keys).map(KeyMerge.Merged::content)
                : new InverseEdit(wanted, before).applyTo(now, keys, shared);
        return merged.orElseThrow(() -> refuse(file.file() + ": an earlier rollout has changed the same lines of "
                        + (shared.isEmpty() ? keys : shared) + ". Edit the current file, and release it again"))
                .bytes();
    }

    private static AttuneException refuse(String message) {
        return new AttuneException(ErrorCode.CONFLICT, message);
    }
}
