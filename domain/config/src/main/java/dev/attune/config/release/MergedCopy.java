package dev.attune.config.release;

import dev.attune.config.layers.KeySet;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A version of a file, such as that of a rollout or a canary rule, with the keys of a later write.
 *
 * @param stored the release of that version
 * @param checked the references of the content, and the conditions under which it is valid
 * @param ruleKeys the keys of its canary rule; null for none
 * @param followsParent false if it overrides a value that the write declares. It then keeps its parent, which shows what its release would undo
 */
public record MergedCopy(
        StoredRelease stored,
        @Nullable KeySet ruleKeys,
        boolean followsParent,
        FilePlanner.Content content,
        TxnAttachments checked) {
    /** Returns whether the copy differs from its source in its parent, its content or its stored keys. */
    public boolean isNeeded() {
        return followsParent
                || !content.bytes().equals(source().text())
                || stored.layer().ruleKeys() == null
                || !Objects.equals(content.tuned(), stored.tuned());
    }

    Release source() {
        return stored.release();
    }

    /** Returns the release to store. It keeps the author and message of its source. */
    StoredRelease toRelease(RolloutLock write, Pointer origin, long timeMillis) {
        Release source = source();
        LayerFacts facts =
                new LayerFacts(ruleKeys, write.release(), stored.mergedWith() == 0 ? source.number() : stored.copyOf());
        Release release = new Release(
                write.apply(source.number()),
                source.kind(),
                source.author(),
                facts.annotate(source.message()),
                timeMillis,
                0,
                findParent(write, origin),
                content.sha256(),
                Digests.md5(content.bytes()),
                content.bytes());
        return new StoredRelease(
                        release,
                        checked.bindings().values(),
                        false,
                        true,
                        content.declaredFormat(),
                        false,
                        facts,
                        content.tuned())
                .withSpelled(content.spelled());
    }

    private long findParent(RolloutLock write, Pointer origin) {
        Release source = source();
        RolloutLock rollout = origin.hold();
        if (rollout != null && source.number() == rollout.former()) return source.number();
        if (rollout != null && source.number() == rollout.release()) return write.release();
        return followsParent ? write.apply(source.parent()) : source.parent();
    }
}
