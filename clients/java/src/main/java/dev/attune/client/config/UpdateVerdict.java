package dev.attune.client.config;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The application's decision on a snapshot.
 *
 * @param state the snapshot that was validated last, which may hold back earlier rejected changes
 * @param reason why it was rejected; empty if it was accepted
 */
record UpdateVerdict(ConfigSnapshot state, String reason) {
    /**
     * Validates a snapshot. If that fails while an earlier update is rejected, validates it again without that update's
     * changes. The whole snapshot comes first, because a change of one key can repair another.
     *
     * @param rejected the latest snapshot before {@code next}, unless all of it is active
     * @param validators returns the reason to reject a change, or an empty text
     */
    static UpdateVerdict of(
            ConfigSnapshot active,
            @Nullable ConfigSnapshot rejected,
            ConfigSnapshot next,
            Function<ConfigChange, String> validators) {
        String reason = validators.apply(new ConfigChange(active, next));
        if (reason.isEmpty() || rejected == null || active.source() == ConfigSource.NONE || rejected.showsSameAs(next))
            return new UpdateVerdict(next, reason);
        HeldBack held = HeldBack.find(active, rejected, next, reason);
        if (held.isEmpty()) return new UpdateVerdict(next, reason);
        ConfigSnapshot partial = next.holdBack(held);
        return new UpdateVerdict(partial, validators.apply(new ConfigChange(active, partial)));
    }

    boolean isAccepted() {
        return reason.isEmpty();
    }
}
