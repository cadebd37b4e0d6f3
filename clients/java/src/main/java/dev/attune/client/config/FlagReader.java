package dev.attune.client.config;

import java.util.Optional;

/** An evaluator of feature flags, such as the OpenFeature provider. See {@link Config#readFlags}. */
public interface FlagReader {
    /**
     * Returns why the reader cannot use these flags, or empty to agree. Called on the listener thread, also for dry runs, so it must have no side
     * effects. An exception counts as a rejection.
     */
    Optional<String> veto(FlagTexts next);

    /** Switches to these flags. Called by one thread at a time. An exception fails the write that brought them. */
    void apply(FlagTexts now);
}
