package dev.attune.cli.api;

import dev.attune.api.cluster.LevelInfo;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.model.AttuneException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Requests the cluster's compatibility level when it is first needed, and retains it. Thread-safe. */
public final class LevelLookup implements Supplier<CompatibilityLevel> {
    private final Supplier<ApiClient> client;
    private boolean requested;
    private @Nullable CompatibilityLevel level;

    public LevelLookup(Supplier<ApiClient> client) {
        this.client = client;
    }

    /** Returns the newest level if the cluster is unreachable or too old to have a level. */
    @Override
    public CompatibilityLevel get() {
        return find().orElse(CompatibilityLevel.NEWEST);
    }

    /** Returns whether the cluster has a behavior. */
    public boolean enables(CompatibilityLevel.Behavior behavior) {
        return get().enables(behavior);
    }

    /** Works like {@link #enables}, but returns false if the level cannot be read. */
    public boolean isKnownToEnable(CompatibilityLevel.Behavior behavior) {
        return find().filter(known -> known.enables(behavior)).isPresent();
    }

    private synchronized Optional<CompatibilityLevel> find() {
        if (!requested) level = request();
        requested = true;
        return Optional.ofNullable(level);
    }

    private @Nullable CompatibilityLevel request() {
        try {
            return new CompatibilityLevel(client.get()
                    .get(ApiPath.of("cluster", "level"), LevelInfo.class)
                    .body()
                    .level());
        } catch (AttuneException e) {
            return null;
        }
    }
}
