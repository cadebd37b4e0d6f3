package dev.attune.services.write.record;

import dev.attune.model.config.Release;
import dev.attune.services.files.tuned.TunedKey;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The result of a write to one file.
 *
 * @param made the release of the edit; null if the edit has no content, as for a deletion
 * @param created whether this call made the release; false if its content was already current
 * @param revision a revision of the store at which the edit is in effect
 * @param unresolved the placeholders without a default that no file of the application defines
 * @param tuned the keys that kept their tuned values instead of the submitted ones
 * @param delivery what the instances did with the edit
 */
public record PublishResult(
        @Nullable Release made,
        boolean created,
        long revision,
        Set<String> unresolved,
        List<TunedKey> tuned,
        DeliveryStatus delivery) {
    public PublishResult {
        unresolved = unresolved.isEmpty() ? Set.of() : Collections.unmodifiableSet(new TreeSet<>(unresolved));
    }

    /** Returns this result once it is final; see {@link DeliveryStatus#awaitEnd}. */
    public PublishResult awaitEnd() {
        return new PublishResult(made, created, revision, unresolved, tuned, delivery.awaitEnd());
    }

    /** Returns the release of an edit that has a content. */
    public Release release() {
        return Objects.requireNonNull(made);
    }
}
