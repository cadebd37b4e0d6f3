package dev.attune.config.release;

import dev.attune.config.record.Excerpts;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A version of a file, such as that of a rollout or a canary rule, with the keys of a later write.
 *
 * @param source the release of that version
 * @param checked the references of the content, and the conditions under which it is valid
 * @param followsParent whether it has all changes of the write. Otherwise it keeps its parent, so releasing it to all needs force
 */
public record MergedCopy(Release source, boolean followsParent, FilePlanner.Content content, TxnAttachments checked) {
    private static final Pattern NOTE = Pattern.compile(" ?\\(merged with release (\\d{1,18})\\)$");

    /** Returns the release that a copy was merged with; 0 if this is no copy. */
    public static long findWrite(StoredRelease stored) {
        Matcher note = NOTE.matcher(stored.release().message());
        return stored.gray() && note.find() ? Long.parseLong(note.group(1)) : 0;
    }

    /** Returns the release to store. It keeps the author and message of its source. */
    StoredRelease toRelease(RolloutLock write, Pointer origin, long timeMillis) {
        String message =
                Excerpts.truncate(NOTE.matcher(source.message()).replaceFirst(""), Release.MESSAGE_LENGTH_MAX / 2);
        Release release = new Release(
                write.apply(source.number()),
                source.kind(),
                source.author(),
                (message + " (merged with release " + write.release() + ")").strip(),
                timeMillis,
                0,
                findParent(write, origin),
                content.sha256(),
                Digests.md5(content.bytes()),
                content.bytes());
        return new StoredRelease(release, checked.bindings().values(), false, true, content.declaredFormat(), false);
    }

    private long findParent(RolloutLock write, Pointer origin) {
        RolloutLock rollout = origin.hold();
        if (rollout != null && source.number() == rollout.former()) return source.number();
        if (rollout != null && source.number() == rollout.release()) return write.release();
        return followsParent ? write.apply(source.parent()) : source.parent();
    }
}
