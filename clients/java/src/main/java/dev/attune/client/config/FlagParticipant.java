package dev.attune.client.config;

import dev.attune.model.config.InstanceSpec;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Passes the changes of flags to a {@link FlagReader}, and no others. Thread-safe. */
final class FlagParticipant implements ConfigParticipant {
    private final InstanceSpec instance;
    private final FlagReader reader;
    // Guarded by this. Null before the first call of the reader.
    private @Nullable FlagTexts given;

    FlagParticipant(InstanceSpec instance, FlagReader reader) {
        this.instance = instance;
        this.reader = reader;
    }

    /** Gives the reader its first flags, unless an update has been faster. */
    synchronized void start(ConfigSnapshot current) {
        if (given == null) give(current);
    }

    @Override
    public Optional<String> prepare(ConfigChange change) {
        return findNext(change).flatMap(reader::veto);
    }

    @Override
    public Optional<ConfigGuard> findDryRunGuard(ConfigChange change) {
        return findNext(change).map(any -> this::prepare);
    }

    private Optional<FlagTexts> findNext(ConfigChange change) {
        return Optional.of(FlagTexts.of(instance, change.after()))
                .filter(next -> !next.equals(FlagTexts.of(instance, change.before())));
    }

    @Override
    public synchronized void apply(ConfigChange change) {
        give(change.after());
    }

    private void give(ConfigSnapshot snapshot) {
        FlagTexts next = FlagTexts.of(instance, snapshot);
        if (next.equals(given)) return;
        // Set first, so that flags which the reader fails on do not fail later writes of other files too.
        given = next;
        reader.apply(next);
    }
}
