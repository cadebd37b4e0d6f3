package dev.attune.services.pipeline;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.Document;
import dev.attune.config.layers.InverseEdit;
import dev.attune.config.layers.KeyMerge;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.memory.NodeLimits;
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

    /** Below compatibility level 6, a queued rollout replaces whole files. This warns of the values of running rollouts that it lacks. */
    public static void warnOfReplaced(ReleaseGate.AdmittedPlan plan, CompatibilityLevel level) {
        if (level.enables(CompatibilityLevel.Behavior.RELEASES_STORE_EDIT)) return;
        for (Plan.PlannedEdit each : plan.unwrap().files()) {
            FileSnapshot file = each.snapshot();
            RolloutLock lock = file.pointer().map(Pointer::hold).orElse(null);
            NextContent content = each.resolved().content();
            if (lock == null || lock.former() == 0 || lock.release() == 0 || content == null) continue;
            Document former = file.parse(file.readRelease(lock.former()));
            Document running = file.parse(file.readRelease(lock.release()));
            Document next = Document.storedOrBinary(
                    file.file().file(), content.format(), content.bytes(), NodeLimits.parsing());
            KeySet lost = KeySet.between(former, running).without(KeySet.between(former, next));
            if (!lost.isEmpty())
                RequestWarnings.add(
                        WarningCode.QUEUE_REVERTS,
                        "This rollout will revert " + lost + " of " + file.file() + ", which rollout " + lock.rollout()
                                + " is changing. From compatibility level 6 on, those values stay.");
        }
    }
}
